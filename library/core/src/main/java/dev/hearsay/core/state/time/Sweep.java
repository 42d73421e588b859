package dev.hearsay.core.state.time;

import dev.hearsay.core.state.StateConfig;

/**
 * Tells when many entries are being buried or dropped. All members do that within an interval of each other, so their
 * tables differ widely for a moment, and a comparison would fetch the whole state for nothing.
 */
final class Sweep {
    /** The entries of fewer batches cost little to compare. */
    private static final int MANY_BATCHES = 8;

    /** Enough for two million entries. Entries that keep ending must not prevent comparisons for ever. */
    private static final long MAX_NANOS = 20_000_000_000L;

    /** How much later another member may finish. */
    private final long lagNanos;

    private final long longestNanos;
    private long beganAt;
    private long lastBatchAt;
    private long batches;

    Sweep(StateConfig config) {
        this.lagNanos = 2 * config.exchangeNanos();
        this.longestNanos = Math.min(MAX_NANOS, config.graceNanos() / 4);
    }

    /** Notes a batch after which more entries are due. */
    void onFullBatch(long now) {
        // Between two sweeps there must be time for a comparison.
        if (batches == 0 || now - lastBatchAt >= 2 * lagNanos) {
            beganAt = now;
            batches = 0;
        }
        batches++;
        lastBatchAt = now;
    }

    /** @param unfinished whether entries are due at this member */
    boolean isUnderWay(boolean unfinished, long now) {
        boolean othersMayLag = batches >= MANY_BATCHES && now - lastBatchAt < lagNanos;
        return (unfinished || othersMayLag) && now - beganAt < longestNanos;
    }
}
