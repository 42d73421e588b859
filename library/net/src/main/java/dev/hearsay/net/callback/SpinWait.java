package dev.hearsay.net.callback;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps a thread awake for something that is due in microseconds, because going to sleep and being woken takes longer. Each wait in vain
 * doubles the number of waits that are skipped after it. Threads may share an instance: a race only
 * changes how many waits are skipped.
 */
public final class SpinWait {

    /** A guess at what it costs to sleep and be woken. */
    static final long MAX_NANOS = 50_000;

    static final int MAX_SKIPS = 1024;

    private final LongSupplier nanoTime;
    private int backoff;
    private int skips;

    public SpinWait() {
        this(System::nanoTime);
    }

    SpinWait(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns when the condition holds, after {@link #MAX_NANOS}, or at once. */
    @SuppressWarnings("ThreadPriorityCheck") // The awaited thread may need this core. Nothing depends on the yield.
    public void until(BooleanSupplier condition) {
        if (skips > 0) {
            skips--;
            return;
        }
        long began = nanoTime.getAsLong();
        boolean inTime = true;
        while (inTime && !condition.getAsBoolean()) {
            Thread.yield();
            inTime = nanoTime.getAsLong() - began < MAX_NANOS;
        }
        backoff = inTime ? backoff / 2 : Math.min(MAX_SKIPS, 2 * backoff + 1);
        skips = inTime ? 0 : backoff;
    }
}
