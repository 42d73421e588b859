package dev.hearsay.sim.cluster;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Lets virtual time pass while a thread waits for a future. The test's thread runs the simulation, and a callback sleeps. */
final class Waits {
    /** Members gossip for ever, so only a limit can end the test's wait. A callback needs none, as the test ends its time. */
    private static final long LIMIT_NANOS = TimeUnit.HOURS.toNanos(1);

    /** A longer timeout means "for ever", and could overflow the clock. */
    private static final long MAX_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(3_650);

    private final SimulatedClusters clusters;
    private final RealTimeWait realTimeWait;

    Waits(SimulatedClusters clusters, Duration blockingLimit) {
        this.clusters = clusters;
        this.realTimeWait = new RealTimeWait(blockingLimit);
    }

    /** Makes a future. A wait for it fails once {@code canComplete} is false, which means that its process has ended. */
    <T> CompletableFuture<T> newFuture(BooleanSupplier canComplete) {
        CompletableFuture<T> future = new VirtualFuture<>(this, canComplete);
        if (!clusters.isPassing()) {
            realTimeWait.watch(future);
        }
        return future;
    }

    void onTaskQueued() {
        if (!clusters.isPassing()) {
            realTimeWait.watch(new CompletableFuture<>());
        }
    }

    /** Time passes, or the fixture closes, so the test is not stuck. */
    void onProgress() {
        realTimeWait.clear();
    }

    /** Returns when the future is done, the time is over, or the thread is interrupted. The interrupt stays set. */
    void atMost(CompletableFuture<?> future, long nanos) {
        if (nanos > MAX_TIMEOUT_NANOS) {
            untilDone(future, () -> true, /* interruptible= */ true);
        } else if (nanos > 0) {
            pass(future, nanos, Thread.currentThread()::isInterrupted);
        }
    }

    /** Returns when the future is done, or an interrupt ends the wait. Any interrupt stays set. */
    void untilDone(CompletableFuture<?> future, BooleanSupplier canComplete, boolean interruptible) {
        Thread thread = Thread.currentThread();
        long deadline = clusters.now().toNanos() + LIMIT_NANOS;
        boolean interrupted = Thread.interrupted();
        try {
            while (!future.isDone() && !(interruptible && interrupted)) {
                if (!canComplete.getAsBoolean()) {
                    throw clusters.violation(-1, "this wait would never end: the future's process has ended");
                }
                long left = clusters.isPassing()
                        ? LIMIT_NANOS
                        : deadline - clusters.now().toNanos();
                if (left <= 0) {
                    throw clusters.timedOut("the future is not done after an hour of virtual time. "
                            + "To wait longer, use await or get with a timeout");
                }
                pass(future, left, () -> thread.isInterrupted() || !canComplete.getAsBoolean());
                interrupted |= Thread.interrupted();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void pass(CompletableFuture<?> future, long nanos, BooleanSupplier testGivesUp) {
        clusters.enter();
        CallbackThreads threads = clusters.threads;
        if (threads != null && threads.isCurrent()) {
            threads.sleepUntilDone(future, nanos);
        } else if (!clusters.isPassing()) {
            clusters.pass(clusters.now().toNanos() + nanos, () -> future.isDone() || testGivesUp.getAsBoolean());
        } else {
            throw new IllegalStateException("not done yet, and waiting here would never end: "
                    + (threads == null
                            ? "a callback can wait only with callbackThreads() on the fixture's builder"
                            : "only the test, listeners, handlers, jobs and tasks can wait. Use whenComplete"));
        }
    }
}
