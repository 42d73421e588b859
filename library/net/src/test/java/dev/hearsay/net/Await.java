package dev.hearsay.net;

import dev.hearsay.node.feature.NoDataYet;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions, with a bound: the wait ends as soon as the condition holds. */
public final class Await {
    private static final Duration BOUND = Duration.ofSeconds(20);
    private static final long PAUSE_NANOS = 5_000_000;

    private Await() {}

    public static void until(String what, BooleanSupplier condition) {
        until(() -> what, condition);
    }

    /**
     * The same.
     *
     * @param what described when the time is up, so that it can tell how far things got
     */
    public static void until(Supplier<String> what, BooleanSupplier condition) {
        if (!holdsWithin(BOUND, PAUSE_NANOS, condition)) {
            throw new AssertionError("not within " + BOUND + ": " + what.get());
        }
    }

    /** Waits for another process. It is asked less often, and an exception counts as "not yet". */
    public static void until(String what, Duration bound, Callable<Boolean> condition) {
        AtomicReference<Exception> last = new AtomicReference<>();
        boolean held = holdsWithin(bound, 10 * PAUSE_NANOS, () -> {
            try {
                return condition.call();
            } catch (Exception e) {
                last.set(e);
                return false;
            }
        });
        if (!held) {
            throw new AssertionError("not within " + bound + ": " + what, last.get());
        }
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (NoDataYet notYet) {
            return false;
        }
    }

    private static boolean holdsWithin(Duration bound, long pauseNanos, BooleanSupplier condition) {
        long deadline = System.nanoTime() + bound.toNanos();
        while (!holds(condition)) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(pauseNanos);
        }
        return true;
    }
}
