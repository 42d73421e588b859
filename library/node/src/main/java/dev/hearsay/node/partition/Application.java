package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.Request;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.InterruptibleTask;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.partition.HandoffLog.Gauge;
import dev.hearsay.node.partition.HandoffOutbox.Discard;
import dev.hearsay.node.runtime.EnumCounters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the steps of a handoff into calls of the application. Runs on the loop, unless stated otherwise. */
final class Application {
    private static final Logger log = LoggerFactory.getLogger(PartitionHandoff.class);

    /** The pause before a failed {@code onAcquire} is repeated doubles from the first time to the last. Guesses. */
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final FeatureContext context;
    private final HandoffSettings settings;
    private final Callbacks callbacks;
    private final HandoffLog reports;
    private final IntConsumer onLoadEnded;

    /** The partitions from their arrival until {@code onRelease} has returned. */
    private final Map<Integer, Work> work = new ConcurrentSkipListMap<>();

    /** At most one load and one release wait for each partition. The member's limits on requests bound the rest. */
    private final PartitionCallQueue queue;

    private final CallRunner runner;
    private final BacklogMonitor backlog;
    private final KeyTurns turns;
    private final AtomicInteger waitingRequests = new AtomicInteger();
    private volatile boolean refusesRequests;

    private record RunningHandler(Request<?> request, InterruptibleTask task) {}

    private static final class Work {
        /** Completes when {@code onRelease} may run. */
        final CompletableFuture<Void> drained = new CompletableFuture<>();

        /** Null until the release begins. */
        @Nullable CompletableFuture<byte[]> state;

        int unanswered;

        /** Those of the unanswered requests that came after the release had begun. */
        int late;

        /** The pause after the last failed load; 0 before the first failure. */
        long retryNanos;

        long firstFailedAt;
        long failedAt;

        /** Cancels the timer of the next load. Null unless that timer runs. */
        @Nullable Runnable cancelRetry;

        // The partition's calls write the remaining fields.

        /** The state until {@code onAcquire} has returned from it. The next owner gets it in place of a release's result. */
        byte[] unread = Slot.NO_STATE;

        /** The younger states that have yet to be merged into {@link #unread}. */
        List<byte[]> rivals = List.of();

        boolean needsRelease;
        volatile boolean loaded;

        /** Whether {@code onRelease} has been called, so that later changes of the data reach no next holder. */
        volatile boolean released;

        volatile @Nullable RunningHandler handler;

        /** What the last load has thrown. */
        volatile String failure = "";
    }

    /** @param onLoadEnded gets each partition whose {@code onAcquire} has returned or failed, on the loop */
    Application(FeatureContext context, HandoffSettings settings, HandoffLog reports, IntConsumer onLoadEnded) {
        this.reports = reports;
        this.context = context;
        this.settings = settings;
        this.callbacks = settings.callbacks();
        this.onLoadEnded = onLoadEnded;
        this.queue = new PartitionCallQueue(settings.loadConcurrency());
        this.runner = new CallRunner(queue, settings.concurrency(), callbacks.untracked(), context.loop()::nanoTime);
        this.backlog = new BacklogMonitor(context.loop(), settings, queue);
        this.turns = new KeyTurns(context.loop(), settings.name());
    }

    private void submit(PartitionCall.Kind kind, int partition, Runnable action, Runnable otherwise) {
        runner.submit(new PartitionCall(kind, partition, action, otherwise));
        backlog.watch();
    }

    // ---- loads

    /** See {@link HandoffOutbox#acquire}. */
    void acquire(int partition, List<byte[]> states) {
        Work held = new Work();
        held.unread = states.isEmpty() ? Slot.NO_STATE : states.get(0);
        held.rivals = states.stream().skip(1).filter(state -> state.length > 0).toList();
        work.put(partition, held);
        submitLoad(partition, held);
    }

    private void submitLoad(int partition, Work held) {
        if (held.cancelRetry != null) {
            held.cancelRetry.run();
            held.cancelRetry = null;
        }
        if (held.state == null) {
            submit(PartitionCall.Kind.LOAD, partition, () -> load(partition, held), () -> {});
        }
    }

    /** Runs on the executor. */
    private void load(int partition, Work held) {
        try {
            mergeRivals(partition, held);
            if (held.needsRelease) {
                undoFailedLoad(partition);
            }
            held.needsRelease = true;
            settings.onAcquire().accept(partition, held.unread);
            held.unread = Slot.NO_STATE;
            held.loaded = true;
        } catch (RuntimeException | Error e) {
            held.failure = e.toString();
            throw e;
        } finally {
            context.loop().execute(() -> afterLoad(partition, held));
        }
    }

    /** The callbacks alternate, and the failed one may have begun some work. Runs on the executor. */
    private void undoFailedLoad(int partition) {
        try {
            var _ = settings.onRelease().apply(partition);
        } catch (RuntimeException | Error e) {
            // Usual: the callback has found no data. The load's own exception is the one to report.
            log.debug(
                    "{}: onRelease of partition {} has failed after a failed onAcquire", context.name(), partition, e);
        }
    }

    private void afterLoad(int partition, Work held) {
        if (held.loaded) {
            reports.acquireEnded(partition);
        } else if (held.state == null) {
            reports.acquireFailed(partition, held.failure);
            held.failedAt = context.loop().nanoTime();
            if (held.retryNanos == 0) {
                held.firstFailedAt = held.failedAt;
            }
            held.retryNanos = Math.min(Math.max(FIRST_RETRY_NANOS, 2 * held.retryNanos), LAST_RETRY_NANOS);
            held.cancelRetry = context.loop().schedule(() -> submitLoad(partition, held), held.retryNanos);
        }
        onLoadEnded.accept(partition);
    }

    /** Returns whether the load of a partition without data has been failing for as long as the longest pause. */
    boolean keepsFailingWithoutData(int partition) {
        Work held = work.get(partition);
        return held != null
                && held.failedAt - held.firstFailedAt >= LAST_RETRY_NANOS
                && held.unread.length == 0
                && !held.loaded;
    }

    /** Runs on the executor. */
    private void mergeRivals(int partition, Work held) {
        held.rivals.forEach(theirs -> held.unread = merge(partition, held.unread, theirs));
        held.rivals = List.of();
    }

    private byte[] merge(int partition, byte[] ours, byte[] theirs) {
        BinaryOperator<byte[]> onConflict = settings.onConflict();
        if (onConflict == null) {
            reportDiscard(partition, Discard.CONFLICT);
            return ours;
        }
        try {
            byte[] merged = ours.length == 0
                    ? theirs
                    : requireNonNull(onConflict.apply(ours, theirs), "onConflict returned null");
            reports.merged();
            return merged;
        } catch (RuntimeException | Error e) {
            reportDiscard(partition, Discard.MERGE_FAILED);
            callbacks.failures().failed("onConflict of partition " + partition, e);
            return ours;
        }
    }

    /** Any thread. */
    private void reportDiscard(int partition, Discard why) {
        context.loop().execute(() -> reports.discarded(partition, why));
    }

    // ---- requests

    /** Runs the handler of a request for an active partition. A release waits for the result. */
    CompletableFuture<byte[]> serve(
            int partition, String key, Request<?> request, Supplier<CompletableFuture<byte[]>> handler) {
        Work held = requireNonNull(work.get(partition));
        if (held.cancelRetry != null && context.loop().nanoTime() - held.failedAt >= FIRST_RETRY_NANOS) {
            // The database may be back, so the request gets a load of its own.
            submitLoad(partition, held);
        }
        CompletableFuture<CompletableFuture<byte[]>> begun = new CompletableFuture<>();
        CompletableFuture<byte[]> reply = begun.thenCompose(stage -> stage);
        int late = held.state == null ? 0 : 1;
        held.unanswered++;
        held.late += late;
        CompletableFuture<byte[]> answered = context.onLoop(reply);
        var _ = answered.whenComplete((bytes, failure) -> {
            held.late -= late;
            if (--held.unanswered == 0 && held.state != null) {
                held.drained.complete(null);
            }
        });
        Runnable call = () -> {
            waitingRequests.decrementAndGet();
            InterruptibleTask task = new InterruptibleTask();
            task.run(() -> {
                held.handler = new RunningHandler(request, task);
                begun.complete(refusesRequests ? redirect() : answer(held, handler));
                held.handler = null;
            });
        };
        Runnable otherwise = () -> {
            waitingRequests.decrementAndGet();
            begun.complete(
                    callbacks.isShutdown()
                            ? CompletableFuture.failedFuture(new IllegalStateException("the executor is shut down"))
                            : redirect());
        };
        waitingRequests.incrementAndGet();
        Runnable start = () -> submit(PartitionCall.Kind.REQUEST, partition, call, otherwise);
        if (settings.takesTurns()) {
            turns.add(partition, key, new KeyTurns.Turn(request, start, otherwise, begun, answered));
        } else {
            start.run();
        }
        return reply;
    }

    /** Returns whether a release waits for requests from before its start. Later ones must not prolong it for ever. */
    boolean awaitsEarlierHandlers(int partition) {
        Work held = work.get(partition);
        return held != null && held.state != null && !held.drained.isDone() && held.unanswered > held.late;
    }

    private CompletableFuture<byte[]> answer(Work held, Supplier<CompletableFuture<byte[]>> handler) {
        return held.loaded
                ? handler.get().thenApply(reply -> unlessTooLate(held, reply))
                : CompletableFuture.completedFuture(KeyCall.Outcome.FAILED.reply(
                        "onAcquire has thrown " + held.failure + ", so no handler has run"));
    }

    /** A release waits only so long for a handler's future. Overlapping handlers, such as long polls, expect that. */
    private byte[] unlessTooLate(Work held, byte[] reply) {
        return held.released && settings.takesTurns() && !settings.withoutData()
                ? KeyCall.Outcome.FAILED.reply("the handler has ended after onRelease, so its changes may be lost")
                : reply;
    }

    /** Returns the reply that makes the sender ask the owner again. */
    private static CompletableFuture<byte[]> redirect() {
        return CompletableFuture.completedFuture(KeyCall.Outcome.ELSEWHERE.reply(""));
    }

    /** Notes that a request waits for the partition's release. */
    void hurry(int partition) {
        queue.hurry(partition);
    }

    // ---- releases

    /** Puts releases first. */
    void beginLeave() {
        queue.beginLeave();
    }

    /** Starts no further handler. The senders repeat their requests at the next holder. */
    void refuseRequests() {
        refusesRequests = true;
    }

    /** Interrupts the handlers whose callers have given up. One that hangs can hold up the releases of all partitions. */
    void interruptAbandonedHandlers() {
        for (Work held : work.values()) {
            RunningHandler running = held.handler;
            if (running != null && running.request.isCancelled()) {
                running.task.interrupt();
            }
        }
    }

    /**
     * Completes on the loop once the application has stopped working. A partition whose load has not started moves on
     * without either callback.
     *
     * @param hasHeir whether another member can run the requests that have not started
     */
    CompletableFuture<byte[]> release(int partition, boolean hasHeir) {
        Work held = requireNonNull(work.get(partition));
        if (held.state != null) {
            return held.state;
        }
        CompletableFuture<byte[]> returned = new CompletableFuture<>();
        CompletableFuture<byte[]> state = context.onLoop(returned);
        held.state = state;
        reports.acquireEnded(partition);
        if (hasHeir || held.unanswered == 0) {
            turns.withdraw(partition);
            queue.withdraw(partition).forEach(call -> call.otherwise().run());
        }
        var _ = held.drained.thenRun(() -> submitRelease(partition, held, returned));
        if (held.unanswered == 0 || context.loop().stopped()) {
            held.drained.complete(null);
        } else {
            // A handler that never replies must not keep the partition.
            context.loop()
                    .schedule(
                            () -> held.drained.complete(null),
                            context.setup().messages().timeout().toNanos());
        }
        return state;
    }

    private void submitRelease(int partition, Work held, CompletableFuture<byte[]> returned) {
        turns.forget(partition);
        Runnable passOnUnread = () -> {
            held.rivals.forEach(rival -> reportDiscard(partition, Discard.MERGE_FAILED));
            if (!returned.isDone() && held.loaded) {
                reportDiscard(partition, Discard.RELEASE_FAILED);
            }
            returned.complete(held.unread);
        };
        Runnable call = () -> {
            try {
                mergeRivals(partition, held);
                if (held.loaded) {
                    held.released = true;
                    returned.complete(requireNonNull(
                            settings.onRelease().apply(partition),
                            "onRelease returned null: return an empty array for no state"));
                } else if (held.needsRelease) {
                    undoFailedLoad(partition);
                }
            } finally {
                passOnUnread.run();
            }
        };
        submit(PartitionCall.Kind.RELEASE, partition, call, passOnUnread);
    }

    /** Takes over the releases that an earlier handoff on this node has begun. */
    void succeed(Application earlier) {
        work.putAll(earlier.work);
    }

    void onReleased(int partition) {
        work.remove(partition);
    }

    // ---- for any thread

    /** Returns the partitions whose {@code onRelease} has yet to return. */
    List<Integer> partitions() {
        return List.copyOf(work.keySet());
    }

    boolean isLoaded(int partition) {
        Work held = work.get(partition);
        return held != null && held.loaded;
    }

    void addGauges(EnumCounters<Gauge> gauges, List<Integer> owned) {
        work.values().forEach(held -> gauges.add(held.loaded ? Gauge.PARTITIONS_HELD : Gauge.PARTITIONS_LOADING, 1));
        gauges.add(
                Gauge.PARTITIONS_WAITING,
                owned.stream().filter(partition -> !work.containsKey(partition)).count());
        gauges.add(Gauge.PARTITION_REQUESTS_WAITING, waitingRequests.get());
    }
}
