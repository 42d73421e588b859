package dev.hearsay.sim.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Releases a test that waits for one of the JDK's own futures, as in {@code allOf(writes).join()}. No virtual time passes in
 * such a wait, and {@code join} ignores interrupts. So this class fails the futures that the test has made since time last
 * passed. The {@link Watchdog} covers the same mistake in a callback. Thread-safe.
 */
final class RealTimeWait {
    /** The timer then lets go of the futures, which would keep a fixture alive that nobody has closed. */
    private static final int MAX_SAMPLES = 4;

    private final long limitNanos;
    private final List<CompletableFuture<?>> futures = new ArrayList<>();
    private Thread test = Thread.currentThread();
    private boolean sampling;
    private int samplesLeft;

    /** What the test waited for at the previous sample. Each wait has an object of its own. */
    private @Nullable Object blocker;

    /** A limit of zero turns the check off. */
    RealTimeWait(Duration limit) {
        this.limitNanos = limit.toNanos();
    }

    synchronized void watch(CompletableFuture<?> future) {
        if (limitNanos > 0) {
            test = Thread.currentThread();
            futures.add(future);
            samplesLeft = MAX_SAMPLES;
            if (!sampling) {
                sampling = true;
                sampleLater();
            }
        }
    }

    synchronized void clear() {
        futures.clear();
    }

    private void sampleLater() {
        CompletableFuture.delayedExecutor(limitNanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(this::sample);
    }

    private synchronized void sample() {
        Object before = blocker;
        blocker = test.getState() == Thread.State.WAITING ? LockSupport.getBlocker(test) : null;
        if (blocker != null && blocker.equals(before) && blocker.getClass().getNestHost() == CompletableFuture.class) {
            var failure = new IllegalStateException(
                    "the test waits for a future that the fixture has not made, such as "
                            + "that of allOf or supplyAsync, so no virtual time passes. Pass that future to await, or join each of its parts");
            failure.setStackTrace(test.getStackTrace());
            // The future of supplyAsync depends on none of these, so the test may stay blocked. A test may have no
            // logger.
            failure.printStackTrace();
            List.copyOf(futures).forEach(future -> future.completeExceptionally(failure));
        }
        futures.removeIf(CompletableFuture::isDone);
        sampling = !futures.isEmpty() && --samplesLeft > 0;
        if (sampling) {
            sampleLater();
        }
    }
}
