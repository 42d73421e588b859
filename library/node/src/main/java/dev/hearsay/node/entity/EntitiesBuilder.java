package dev.hearsay.node.entity;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.BatchingExecutor;
import dev.hearsay.node.feature.FeatureContext;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Collects and checks the settings of one type. */
final class EntitiesBuilder<E> implements Entities.Builder<E> {
    private static final Duration MAX_TIME = Duration.ofDays(366);

    /** The default executor has threads for chains of so many handlers that wait for each other. */
    private static final long CHAIN = 4;

    private final FeatureContext context;
    private final NodeEntities node;
    private final Partitions.Builder partitions;
    private final EntityReports reports;
    private final Entities.Loader<E> loader;
    private final Map<String, Job.Handler<E, ?, ?>> handlers = new TreeMap<>();
    private @Nullable BiConsumer<String, E> onDrop;
    private Duration idleTimeout = Duration.ofMinutes(2);
    private Duration maxAge = Duration.ofMinutes(10);
    private int maxEntities = 100_000;

    private int concurrency = 64;

    private Executor executor;
    private boolean built;

    EntitiesBuilder(
            FeatureContext context,
            NodeEntities node,
            Partitions.Builder partitions,
            EntityReports reports,
            Entities.Loader<E> loader) {
        this.context = context;
        this.node = node;
        this.partitions = partitions;
        this.reports = reports;
        this.loader = loader;
        this.executor = context.callbacks().handlers();
    }

    @Override
    public <Q, R> Entities.Builder<E> onRequestAsync(
            RequestType<Q, R> type, Entities.Handler<E, Q, CompletionStage<R>> handler) {
        requireNonNull(type, "type is null");
        requireNonNull(handler, "handler is null");
        if (handlers.putIfAbsent(type.name(), new Job.Handler<>(type, handler)) != null) {
            throw new IllegalArgumentException("'" + type.name() + "' already has a handler: each name must have one");
        }
        return this;
    }

    @Override
    public Entities.Builder<E> onDrop(BiConsumer<String, E> action) {
        onDrop = requireNonNull(action, "action is null");
        return this;
    }

    @Override
    public Entities.Builder<E> idleTimeout(Duration timeout) {
        idleTimeout = checkTime("idleTimeout", requireNonNull(timeout, "timeout is null"));
        return this;
    }

    @Override
    public Entities.Builder<E> maxAge(Duration age) {
        maxAge = checkTime("maxAge", requireNonNull(age, "age is null"));
        return this;
    }

    private static Duration checkTime(String what, Duration time) {
        if (time.isNegative() || time.isZero() || time.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException(what + " is " + time + ": must be positive, and at most a year");
        }
        return time;
    }

    @Override
    public Entities.Builder<E> maxEntities(int count) {
        maxEntities = Require.positive("maxEntities", count);
        return this;
    }

    @Override
    public Entities.Builder<E> concurrency(int keys) {
        concurrency = Require.positive("concurrency", keys);
        return this;
    }

    @Override
    public Entities.Builder<E> executor(Executor executor) {
        this.executor = requireNonNull(executor, "executor is null");
        return this;
    }

    @Override
    public Entities.Builder<E> failoverDelay(Duration delay) {
        partitions.failoverDelay(delay);
        return this;
    }

    @Override
    public Entities<E> build() {
        if (handlers.isEmpty()) {
            throw new IllegalStateException(reports + " have no handler: call onRequest. A member that only sends "
                    + "requests calls cluster.entities(name)");
        }
        if (built) {
            throw new IllegalStateException(reports + " have been built already: a builder works once");
        }
        built = true;
        EntitySettings<E> settings = new EntitySettings<>(
                loader, onDrop, idleTimeout.toNanos(), maxAge.toNanos(), maxEntities, concurrency, executor);
        EntityHost<E> host = new EntityHost<>(context, settings, reports);
        Partitions started = host.start(partitions, handlers.values());
        node.add(host.table(), started);
        if (executor instanceof BatchingExecutor shared) {
            // Otherwise the waiting handlers of a few types could take all threads.
            long threads = CHAIN * concurrency;
            shared.raiseBound(threads);
            var _ = started.closed().whenComplete((done, failure) -> shared.raiseBound(-threads));
        }
        return new EntitySender<>(started);
    }
}
