package dev.hearsay.core.membership;

/**
 * A number that halves with each half-life, like the penalties of RFC 2439 (section 4.2). Within a half-life it falls
 * linearly, so integers suffice and every machine computes the same value.
 */
final class DecayingSum {
    private final long halfLifeNanos;
    private final long ceiling;
    private long value;
    private long at;

    /** Begins at 0 and never exceeds the ceiling. */
    DecayingSum(long halfLifeNanos, long ceiling) {
        this.halfLifeNanos = halfLifeNanos;
        this.ceiling = ceiling;
    }

    /** Adds to the decayed value. */
    void add(long amount, long now) {
        value = Math.min(ceiling, value(now) + amount);
        at = now;
    }

    /** Takes back an amount that was added last, but not below 0. */
    void takeBack(long amount) {
        value = Math.max(0, value - amount);
    }

    /** Returns the decayed value. */
    long value(long now) {
        long elapsed = now - at;
        long halvings = elapsed / halfLifeNanos;
        if (halvings >= Long.SIZE - 1) {
            return 0;
        }
        long left = value >> halvings;
        // Per mille of a half-life: the product stays far below 2^63.
        long part = (elapsed % halfLifeNanos) / Math.max(1, halfLifeNanos / 1000);
        return left - left * Math.min(1000, part) / 2000;
    }
}
