package dev.hearsay.node.entity;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.entity.StaleEntityException;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyRequest;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.EntityThread;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.QueuingHandler;
import dev.hearsay.node.entity.EntityReports.Figure;
import dev.hearsay.node.entity.EntityTable.Turn;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.partition.NodePartitions;
import dev.hearsay.node.request.Interception;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The owner's side of a type: it feeds an {@link EntityTable} from the partitions' callbacks, and runs the table's turns
 * on the executor. Thread-safe.
 *
 * <p>A partition's calls run one at a time, so its handler only queues a request. Its release waits for the running
 * turns, and the next holder starts after the release. Partitions also release after a second holder, so no entity
 * outlives the time in which this member was its key's only owner.
 */
final class EntityHost<E> {
    /** Drops a key's entity: for the application, and after an interrupted handler that may have written behind its back. */
    static final RequestType<byte[], byte[]> EXPIRE = RequestType.of("hearsay.expire");

    /** The partitions' calls are short, except for a release that waits. A guess at how many of those leave room. */
    private static final int PARTITION_CONCURRENCY = 32;

    private final FeatureContext context;
    private final EntitySettings<E> settings;
    private final EntityReports reports;
    private final Interception interception;
    private final EntityTable<E> table;
    private final CompletableFuture<Partitions> started = new CompletableFuture<>();

    EntityHost(FeatureContext context, EntitySettings<E> settings, EntityReports reports) {
        this.context = context;
        this.settings = settings;
        this.reports = reports;
        this.interception = context.feature(Interception.class);
        this.table = new EntityTable<>(context, settings, reports, this::wakeWorkers, this::standsBack);
    }

    private boolean standsBack() {
        return started.isDone() && NodePartitions.standsBack(started.join());
    }

    EntityTable<E> table() {
        return table;
    }

    Partitions start(Partitions.Builder builder, Collection<Job.Handler<E, ?, ?>> handlers) {
        for (Job.Handler<E, ?, ?> handler : handlers) {
            builder.onRequestAsync(RequestType.of(handler.type().name()), new Admission(handler));
        }
        Partitions partitions = builder.concurrency(PARTITION_CONCURRENCY)
                .allowOverlappingHandlers() // The table orders each key's requests.
                .onRequest(EXPIRE, request -> {
                    table.expire(request.partition(), request.key());
                    wakeWorkers();
                    return null;
                })
                .onReleaseWithoutData(this::release)
                .build();
        started.complete(partitions);
        return partitions;
    }

    private final class Admission implements QueuingHandler<byte[], byte[]> {
        private final Job.Handler<E, ?, ?> handler;

        Admission(Job.Handler<E, ?, ?> handler) {
            this.handler = handler;
        }

        @Override
        public CompletionStage<byte[]> handle(KeyRequest<byte[]> request) {
            CompletableFuture<byte[]> reply = table.add(handler, request);
            wakeWorkers();
            return reply;
        }

        @Override
        public boolean isNested(byte[] payload) {
            return payload.length > 0 && Envelope.isNested(payload);
        }
    }

    /** Partitions wait for the replies themselves, up to the request timeout. So this blocks only for a slower turn. */
    private void release(int partition) {
        try {
            table.drain(partition).join();
        } finally {
            table.remove(partition).forEach(this::callOnDrop);
        }
    }

    private void callOnDrop(String key, E entity) {
        BiConsumer<String, E> onDrop = settings.onDrop();
        try {
            if (onDrop != null) {
                onDrop.accept(key, entity);
            }
        } catch (RuntimeException | Error e) {
            context.callbacks().failures().failed("onDrop of " + reports, e);
        }
    }

    // ---- workers

    private void wakeWorkers() {
        while (table.addWorker()) {
            startWorker();
        }
    }

    private void startWorker() {
        try {
            settings.executor().execute(() -> EntityThread.run(this::work));
        } catch (RejectedExecutionException e) {
            var _ = context.callbacks().rejections().retry(this::startWorker);
        }
    }

    private void work() {
        for (Turn<E> turn = table.begin(); turn != null; turn = table.begin()) {
            Call call = new Call(turn);
            turn.task.run(call::start);
            // First, so that the end of the turn counts this worker as free, and starts no other.
            table.onReturned();
            if (call.stage == null) {
                call.end(Envelope.notStarted(context.name()), null);
            } else {
                var _ = call.stage.whenComplete(call::end);
            }
        }
    }

    /** The application's part of one turn. */
    private final class Call {
        private final Turn<E> turn;

        /** Null after {@code onDrop}, and if the turn was interrupted before its start. */
        private @Nullable CompletionStage<byte[]> stage;

        private boolean loadFailed;
        private boolean handlerStarted;

        Call(Turn<E> turn) {
            this.turn = turn;
        }

        void start() {
            Job<E> job = turn.job;
            if (job == null) {
                callOnDrop(turn.key(), requireNonNull(turn.entity));
                return;
            }
            try {
                stage = requireNonNull(
                        interception.handle(
                                job.handler().type().name(), job.request(), () -> handle(job, job.handler())),
                        "the interceptor returned no stage");
            } catch (Exception | Error e) {
                stage = CompletableFuture.failedFuture(e);
            }
        }

        private <Q, R> CompletionStage<byte[]> handle(Job<E> job, Job.Handler<E, Q, R> handler) throws Exception {
            RequestType<Q, R> type = handler.type();
            Q payload = requireNonNull(
                    type.request().decode(Envelope.content(job.request().payload())), "the codec returned null");
            E entity = turn.entity != null ? turn.entity : load();
            handlerStarted = true;
            // The reply may be a part of the entity, so it is encoded within the turn.
            return requireNonNull(handler.code().handle(entity, payload), "the handler returned no stage")
                    .thenApply(reply ->
                            Envelope.reply(reply == null ? new byte[0] : Encoding.ofMessage(type.reply(), reply)));
        }

        private E load() throws Exception {
            reports.add(Figure.ENTITY_LOADS, 1);
            E entity;
            try {
                entity = requireNonNull(settings.loader().load(turn.key()), "the loader returned null");
            } catch (Exception | Error e) {
                // A refusal is not for the waiting requests: their senders may have created the row since it was read.
                if (!(Promises.cause(e) instanceof Refusal)) {
                    reports.loadFailed(e);
                    loadFailed = true;
                }
                throw e;
            }
            if (!table.onLoaded(turn, entity)) {
                callOnDrop(turn.key(), entity);
                throw new IllegalStateException("the load has been abandoned");
            }
            return entity;
        }

        /** Returns whether the request waits again, because its failure has had no effect. */
        private boolean onFailure(Job<E> job, Throwable failure) {
            if (handlerStarted && failure instanceof StaleEntityException) {
                return !job.repeated() && table.repeat(turn, job, null);
            }
            if (loadFailed || (handlerStarted && !(failure instanceof Refusal))) {
                context.lifecycle().serving().recheckReadiness();
            }
            return loadFailed && !handlerStarted && table.repeat(turn, job, failure);
        }

        void end(byte[] reply, @Nullable Throwable failure) {
            if (handlerStarted && turn.interrupted) {
                var _ = started.thenCompose(partitions -> partitions.request(turn.key(), EXPIRE, new byte[0]));
            }
            if (failure != null && turn.job != null && onFailure(turn.job, Promises.cause(failure))) {
                wakeWorkers();
                return;
            }
            boolean keepEntity = failure == null || !handlerStarted || Promises.cause(failure) instanceof Refusal;
            if (!table.end(turn, keepEntity)) {
                return;
            }
            if (turn.job != null) {
                if (failure == null) {
                    turn.job.reply().complete(reply);
                } else {
                    turn.job.reply().completeExceptionally(failure);
                }
            }
            wakeWorkers();
        }
    }
}
