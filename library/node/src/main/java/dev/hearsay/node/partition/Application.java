package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.partition.HandoverOutbox.Discard;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the application's side of a handover on its executor, one call at a time. Runs on the loop. */
final class Application {
    /** The pause before a failed {@code onAcquire} gets its state again. A guess. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** While partitions move, a release follows the previous one within this time. A guess that covers a round trip. */
    private static final long MOVING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Host host;
    private final HandoverSettings settings;
    private final HandoverLog log;

    /** The partitions between {@code onAcquire} and the return of {@code onRelease}. */
    private final Map<Integer, Work> work = new TreeMap<>();

    /**
     * Only a few calls wait for each partition, because it is acquired again only after its release has run. The node's
     * limits on requests bound the rest.
     */
    private final CallQueue<Call> waiting;

    private final ListenerQueue<Call> calls;

    /** The releases that are under way, or have ended within {@link #MOVING_NANOS}. */
    private final AtomicInteger recentReleases = new AtomicInteger();

    /** Null until a leave begins. */
    private volatile @Nullable SpareTime spareTime;

    private static final class Work {
        /** Completes when {@code onRelease} may run. */
        final CompletableFuture<Void> drained = new CompletableFuture<>();

        /** Null until the release begins. */
        @Nullable CompletableFuture<byte[]> state;

        /** The state until {@code onAcquire} has returned from it. The next owner gets it in place of a release's result. */
        final AtomicReference<byte[]> unread = new AtomicReference<>(Slot.NO_STATE);

        int unanswered;

        byte[] unread() {
            return requireNonNull(unread.get());
        }
    }

    private record Call(String callback, int partition, Runnable action, Runnable otherwise)
            implements ListenerQueue.Awaited {
        @Override
        public void onDropped() {
            otherwise.run();
        }

        @Override
        public String toString() {
            return callback + " of partition " + partition;
        }
    }

    Application(Host host, HandoverSettings settings, HandoverLog log) {
        this.log = log;
        this.host = host;
        this.settings = settings;
        this.waiting = new CallQueue<>(Call::partition, host.loop()::nanoTime);
        this.calls = new ListenerQueue<>(
                call -> call.action().run(),
                gap -> {},
                waiting,
                host.callbacks().untracked(),
                new AtomicLong(),
                () -> {});
    }

    /** See {@link HandoverOutbox#acquire}. */
    void acquire(int partition, List<byte[]> states) {
        Work held = new Work();
        work.put(partition, held);
        AtomicReference<byte[]> ours = held.unread;
        ours.set(states.isEmpty() ? Slot.NO_STATE : states.get(0));
        states.stream().skip(1).filter(theirs -> theirs.length > 0).forEach(theirs -> merge(partition, ours, theirs));
        start(partition, held);
    }

    private void start(int partition, Work held) {
        Runnable call = () -> {
            try {
                settings.onAcquire().accept(partition, held.unread());
                held.unread.set(Slot.NO_STATE);
            } finally {
                if (held.unread().length > 0) {
                    host.loop().execute(() -> onAcquireFailed(partition, held));
                }
            }
        };
        offerAhead(new Call("onAcquire", partition, call, () -> {}));
    }

    private void offerAhead(Call call) {
        calls.offer(call);
        waiting.promote(call.partition());
    }

    private void onAcquireFailed(int partition, Work held) {
        log.acquireFailed(partition);
        Runnable release = () -> {
            var unused = settings.onRelease().apply(partition);
        };
        Runnable retry = () -> {
            if (held.state == null) {
                // The callbacks alternate, and the failed one may have begun some work.
                calls.offer(new Call("onRelease", partition, release, () -> {}));
                start(partition, held);
            }
        };
        host.loop().schedule(retry, RETRY_NANOS);
    }

    private void merge(int partition, AtomicReference<byte[]> ours, byte[] theirs) {
        BinaryOperator<byte[]> onConflict = settings.onConflict();
        if (onConflict == null) {
            log.discarded(partition, Discard.CONFLICT);
            return;
        }
        Runnable failed = () -> host.loop().execute(() -> log.discarded(partition, Discard.MERGE_FAILED));
        Runnable call = () -> {
            try {
                byte[] state = requireNonNull(ours.get());
                ours.set(
                        state.length == 0
                                ? theirs
                                : requireNonNull(onConflict.apply(state, theirs), "onConflict returned null"));
                log.merged();
            } catch (RuntimeException | Error e) {
                failed.run();
                throw e;
            }
        };
        calls.offer(new Call("onConflict", partition, call, failed));
    }

    /** Runs the handler of a request for an active partition. A release waits for the result. */
    CompletableFuture<byte[]> serve(int partition, Supplier<CompletableFuture<byte[]>> handler) {
        Work held = requireNonNull(work.get(partition));
        CompletableFuture<CompletableFuture<byte[]>> begun = new CompletableFuture<>();
        CompletableFuture<byte[]> reply = begun.thenCompose(stage -> stage);
        held.unanswered++;
        var unused = host.onLoop(reply).whenComplete((bytes, failure) -> {
            if (--held.unanswered == 0 && held.state != null) {
                held.drained.complete(null);
            }
        });
        calls.offer(new Call(
                "onRequest",
                partition,
                () -> begun.complete(answer(partition, held, handler)),
                () -> begun.completeExceptionally(new IllegalStateException("the executor is shut down"))));
        return reply;
    }

    /** Runs on the executor. */
    private CompletableFuture<byte[]> answer(int partition, Work held, Supplier<CompletableFuture<byte[]>> handler) {
        SpareTime spare = spareTime;
        if (spare != null
                && recentReleases.get() > 0
                && spare.isHalfUsed(host.loop().nanoTime())) {
            return CompletableFuture.completedFuture(KeyCall.Outcome.ELSEWHERE.reply(""));
        }
        return held.unread().length == 0
                ? handler.get()
                : CompletableFuture.completedFuture(
                        KeyCall.Outcome.FAILED.reply("onAcquire has failed on the state of partition " + partition));
    }

    /**
     * Limits handlers to their share of a leave's {@link SpareTime}. After that, none starts while partitions move: each
     * delays the next releases, and a late state is lost, while a request that has not run is repeated at the heir.
     */
    void leaveWithin(long nanos) {
        long now = host.loop().nanoTime();
        SpareTime earlier = spareTime;
        if (earlier == null || earlier.endsAfter(now, nanos)) {
            spareTime = new SpareTime(now, nanos, work.size());
        }
    }

    /** Completes on the loop once the application has stopped working. */
    CompletableFuture<byte[]> release(int partition) {
        Work held = requireNonNull(work.get(partition));
        if (held.state != null) {
            return held.state;
        }
        CompletableFuture<byte[]> returned = new CompletableFuture<>();
        CompletableFuture<byte[]> state = host.onLoop(returned);
        held.state = state;
        recentReleases.incrementAndGet();
        var unusedTimer = state.thenRun(() -> host.loop().schedule(recentReleases::decrementAndGet, MOVING_NANOS));
        Runnable withoutState = () -> {
            if (!returned.isDone() && held.unread().length == 0) {
                host.loop().execute(() -> log.discarded(partition, Discard.RELEASE_FAILED));
            }
            returned.complete(held.unread());
        };
        Runnable call = () -> {
            long began = host.loop().nanoTime();
            try {
                byte[] result = settings.onRelease().apply(partition);
                returned.complete(held.unread().length > 0 ? held.unread() : check(result));
            } finally {
                withoutState.run();
                SpareTime spare = spareTime;
                if (spare != null) {
                    spare.onReleased(host.loop().nanoTime() - began);
                }
            }
        };
        waiting.promote(partition);
        var unused = held.drained.thenRun(() -> offerAhead(new Call("onRelease", partition, call, withoutState)));
        if (held.unanswered == 0 || host.loop().stopped()) {
            held.drained.complete(null);
        } else {
            // A handler that never replies must not keep the partition.
            host.loop()
                    .schedule(
                            () -> held.drained.complete(null),
                            host.messages().timeout().toNanos());
        }
        return state;
    }

    /** Returns the partitions whose {@code onRelease} has yet to return. */
    List<Integer> partitions() {
        return List.copyOf(work.keySet());
    }

    /** Takes over the releases that an earlier handover on this node has begun. */
    void succeed(Application earlier) {
        work.putAll(earlier.work);
    }

    void onReleased(int partition) {
        work.remove(partition);
    }

    private static byte[] check(byte[] state) {
        requireNonNull(state, "onRelease returned null: return an empty array for no state");
        if (state.length > Partitions.MAX_STATE_BYTES) {
            throw new IllegalArgumentException("onRelease returned " + state.length + " bytes: must be at most "
                    + Partitions.MAX_STATE_BYTES + ". The next owner starts without state");
        }
        return state;
    }
}
