package dev.hearsay.spring;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Measures a shutdown against the default deadlines of a leave, from the moment when the context begins to close. Thread-safe. */
final class ShutdownClock {
    /** The default of {@code hearsay.drain}. A longer drain adds to the deadlines. */
    private static final Duration INCLUDED_DRAIN = Duration.ofSeconds(2);

    private final long start;

    ShutdownClock(Duration drain) {
        start = System.nanoTime() + Math.max(0, drain.minus(INCLUDED_DRAIN).toNanos());
    }

    Duration spent() {
        return Duration.ofNanos(Math.max(0, System.nanoTime() - start));
    }

    /** Runs an action, which must not block, when that much time is spent. */
    void at(Duration time, Runnable action) {
        long delay = start + time.toNanos() - System.nanoTime();
        CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(action);
    }
}
