package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Require;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyHandler;
import dev.hearsay.api.partition.KeyHash;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.QueuingHandler;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.request.Interception;
import dev.hearsay.node.request.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Collects and checks the settings of one map. */
final class PartitionsBuilder implements Partitions.Builder {
    private static final int MAX_NAME_BYTES = 128;
    private static final Duration MAX_TIME = Duration.ofDays(1);

    private final FeatureContext context;
    private final NodePartitions node;
    private final Map<String, KeyCall.Handler<?, ?>> handlers = new TreeMap<>();
    private Callbacks callbacks;
    private String name = "default";
    private @Nullable Duration leaveTimeout;
    private Duration failoverDelay = Duration.ofSeconds(15);
    private @Nullable String service;
    private BiConsumer<Integer, byte[]> onAcquire = (partition, state) -> {};
    private IntFunction<byte[]> onRelease = partition -> Slot.NO_STATE;
    private @Nullable BinaryOperator<byte[]> onConflict;
    private int concurrency = 1;
    private @Nullable Integer loadConcurrency;
    private boolean handsOver;
    private boolean withoutData;
    private boolean releasesData;
    private boolean keepsOlder;
    private boolean repliesLater;
    private boolean overlaps;
    private boolean hasLoad;
    private boolean amongAll;
    private boolean amongHolders;
    private boolean amongServing;
    private PartitionSettings settings = PartitionSettings.DEFAULT;

    PartitionsBuilder(FeatureContext context, NodePartitions node) {
        this.context = context;
        this.node = node;
        this.callbacks = context.callbacks();
    }

    @Override
    public Partitions.Builder among(String tag, String expression) {
        String earlier = settings.among().get(requireNonNull(tag, "tag is null"));
        if (earlier != null && !earlier.equals(expression)) {
            throw new IllegalArgumentException(
                    "among already has a filter for '" + tag + "': write alternatives in one expression, as a|b");
        }
        settings = settings.withAmong(tag, expression);
        return this;
    }

    @Override
    public Partitions.Builder amongService(String name) {
        if (requireNonNull(name, "name is null").isBlank()) {
            throw new IllegalArgumentException(
                    "the name in amongService is empty: must name a service, such as orders");
        }
        service = name;
        return this;
    }

    @Override
    public Partitions.Builder amongHolders() {
        amongHolders = true;
        return this;
    }

    @Override
    public Partitions.Builder amongAll() {
        amongAll = true;
        return this;
    }

    @Override
    public Partitions.Builder amongServing() {
        amongServing = true;
        return this;
    }

    @Override
    public Partitions.Builder count(int count) {
        settings = settings.withCount(count);
        return this;
    }

    @Override
    public Partitions.Builder replicas(int replicas) {
        settings = settings.withReplicas(replicas);
        return this;
    }

    @Override
    public Partitions.Builder load(double load) {
        settings = settings.withLoad(load);
        hasLoad = true;
        return this;
    }

    @Override
    public Partitions.Builder zoneTag(String tag) {
        settings = settings.withZoneTag(tag);
        return this;
    }

    @Override
    public Partitions.Builder weightTag(String tag) {
        settings = settings.withWeightTag(tag);
        return this;
    }

    @Override
    public Partitions.Builder keyHash(KeyHash keyHash) {
        settings = settings.withKeyHash(keyHash);
        return this;
    }

    @Override
    public Partitions.Builder onAcquire(BiConsumer<Integer, byte[]> action) {
        onAcquire = requireNonNull(action, "action is null");
        handsOver = true;
        return this;
    }

    @Override
    public Partitions.Builder onRelease(IntFunction<byte[]> action) {
        onRelease = requireNonNull(action, "action is null");
        handsOver = true;
        withoutData = false;
        releasesData = true;
        return this;
    }

    @Override
    public Partitions.Builder onReleaseWithoutData(IntConsumer action) {
        Partitions.Builder.super.onReleaseWithoutData(action);
        withoutData = true;
        releasesData = false;
        return this;
    }

    @Override
    public Partitions.Builder onConflict(BinaryOperator<byte[]> merge) {
        onConflict = requireNonNull(merge, "merge is null");
        handsOver = true;
        return this;
    }

    @Override
    public Partitions.Builder onConflictKeepOlder() {
        onConflict = null;
        keepsOlder = true;
        return this;
    }

    @Override
    public <Q, R> Partitions.Builder onRequest(RequestType<Q, R> type, KeyHandler<Q, R> handler) {
        requireNonNull(handler, "handler is null");
        return addHandler(type, request -> CompletableFuture.completedFuture(handler.handle(request)));
    }

    @Override
    public <Q, R> Partitions.Builder onRequestAsync(RequestType<Q, R> type, KeyHandler<Q, CompletionStage<R>> handler) {
        repliesLater = true;
        return addHandler(type, handler);
    }

    @Override
    public Partitions.Builder allowOverlappingHandlers() {
        overlaps = true;
        return this;
    }

    private <Q, R> Partitions.Builder addHandler(RequestType<Q, R> type, KeyHandler<Q, CompletionStage<R>> handler) {
        requireNonNull(type, "type is null");
        requireNonNull(handler, "handler is null");
        Interception interception = context.feature(Interception.class);
        KeyHandler<Q, CompletionStage<R>> intercepted = handler instanceof QueuingHandler
                ? handler
                : request -> interception.handle(type.name(), request, () -> handler.handle(request));
        BiConsumer<String, Throwable> onFailure = (from, failure) -> context.feature(Requests.class)
                .onCarriedHandlerFailed("request '" + type.name() + "' to " + new Subject(name), from, failure);
        if (handlers.putIfAbsent(type.name(), new KeyCall.Handler<>(type, intercepted, onFailure)) != null) {
            throw new IllegalArgumentException("'" + type.name() + "' already has a handler: each name must have one");
        }
        handsOver = true;
        return this;
    }

    @Override
    public Partitions.Builder name(String name) {
        this.name = Require.length("name", requireNonNull(name, "name is null"), MAX_NAME_BYTES);
        return this;
    }

    @Override
    public Partitions.Builder leaveTimeout(Duration timeout) {
        leaveTimeout = checkTime("leaveTimeout", requireNonNull(timeout, "timeout is null"));
        return this;
    }

    @Override
    public Partitions.Builder failoverDelay(Duration delay) {
        failoverDelay = checkTime("failoverDelay", requireNonNull(delay, "delay is null"));
        return this;
    }

    private static Duration checkTime(String what, Duration time) {
        if (time.isNegative() || time.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException(what + " is " + time + ": must be zero to a day");
        }
        return time;
    }

    @Override
    public Partitions.Builder concurrency(int calls) {
        concurrency = Require.positive("concurrency", calls);
        return this;
    }

    @Override
    public Partitions.Builder loadConcurrency(int calls) {
        loadConcurrency = Require.positive("loadConcurrency", calls);
        return this;
    }

    @Override
    public Partitions.Lifecycle lifecycle() {
        return node;
    }

    @Override
    public Partitions.Builder executor(Executor executor) {
        callbacks = callbacks.withExecutor(requireNonNull(executor, "executor is null"));
        return this;
    }

    @Override
    public Partitions build() {
        if (context.closed()) {
            throw context.promises().closedFailure(": partitions need a running member");
        }
        if (loadConcurrency != null && loadConcurrency > concurrency) {
            throw new IllegalArgumentException(
                    "loadConcurrency is " + loadConcurrency + ": must be at most concurrency, which is " + concurrency);
        }
        if (amongServing && (handsOver || settings.replicas() > 1)) {
            throw new IllegalArgumentException("amongServing() is set: must not be with callbacks or replicas, "
                    + "because a failed readiness probe would move their data");
        }
        checkChoices();
        HandoffSettings handoff = handsOver
                ? new HandoffSettings(
                        name,
                        onAcquire,
                        onRelease,
                        withoutData,
                        onConflict,
                        service != null,
                        new TreeMap<>(handlers),
                        repliesLater && !overlaps,
                        leaveTimeout,
                        failoverDelay,
                        concurrency,
                        loadConcurrency != null ? loadConcurrency : Math.max(1, concurrency / 2),
                        callbacks)
                : null;
        PartitionSettings selection = amongHolders ? HoldsTag.select(settings, name) : settings;
        LivePartitions partitions =
                new LivePartitions(context, callbacks, node, name, service, amongServing, selection, handoff);
        node.add(partitions);
        return partitions;
    }

    /** Demands what has no safe default: each would lose data, or change the map of a cluster that runs. */
    private void checkChoices() {
        List<String> missing = new ArrayList<>();
        if (handsOver
                && !amongAll
                && !amongHolders
                && service == null
                && settings.among().isEmpty()) {
            missing.add("Say which members own them: add amongHolders(), or amongAll() if they already run without a "
                    + "selection");
        }
        if (releasesData && onConflict == null && !keepsOlder) {
            missing.add("A network partition leaves two copies of what onRelease returns: "
                    + "add onConflict((older, newer) -> ...) to "
                    + "merge them, or onConflictKeepOlder() to lose the newer one's writes. If there is no data, use "
                    + "onReleaseWithoutData");
        }
        if (settings.replicas() > 1 && !hasLoad) {
            missing.add("With a load limit, one departure can replace several of a key's " + settings.replicas()
                    + " replicas: add noLoadLimit(), or load(" + settings.load()
                    + ") to keep the map of a ring that already has data");
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException(new Subject(name) + " need a choice. " + String.join(". ", missing));
        }
    }
}
