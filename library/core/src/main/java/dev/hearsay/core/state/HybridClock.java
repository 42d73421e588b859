package dev.hearsay.core.state;

/**
 * A hybrid logical clock (Kulkarni et al. 2014): close to the time of day, and later than everything heard. Of two writes of which
 * one knew of the other, the later one has the greater stamp, however wrong the clocks are.
 *
 * <p>A stamp is a number of 64 bits: milliseconds since 1970 in the upper 48, a counter in the lower 16. When the counter is used
 * up, it runs into the milliseconds.
 */
public final class HybridClock {
    /** Bits of the counter. */
    static final int COUNTER_BITS = 16;

    /** The last millisecond since 1970 that a stamp can hold. */
    static final long MOST_MILLIS = Long.MAX_VALUE >>> COUNTER_BITS;

    /** A wall clock that goes otherwise than the monotonic one by no more than that has not been set. */
    private static final long STEP_NANOS = 1_000_000_000;

    private long wallOffsetNanos;
    private long last;
    private long setBackAt;
    private long setBackNanos;
    private long beforeJump;
    private int steps;

    /** The stamp at the beginning of a millisecond since 1970. */
    public static long at(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    /** The milliseconds since 1970 of a stamp. */
    public static long millis(long stamp) {
        return stamp >>> COUNTER_BITS;
    }

    /** The driver has looked at its wall clock: from now on the time of day is counted from there. */
    public void set(long wallMillis, long now) {
        long offset = wallMillis * 1_000_000 - now;
        if (offset < wallOffsetNanos - STEP_NANOS) {
            setBackAt = now;
            setBackNanos = wallOffsetNanos - offset;
            steps++;
        } else if (offset > wallOffsetNanos + STEP_NANOS) {
            beforeJump = last;
            steps++;
        }
        wallOffsetNanos = offset;
    }

    /** How often the wall clock has been set, at the start for the first time, or the monotonic one has stood still with the machine. */
    int steps() {
        return steps;
    }

    /** When the wall clock was last set back, on the monotonic clock; 0 if never. */
    long setBackAt() {
        return setBackAt;
    }

    /** By how much. */
    long setBackMillis() {
        return setBackNanos / 1_000_000;
    }

    /** The latest stamp given or heard before the wall clock was last set forward. */
    long beforeJump() {
        return beforeJump;
    }

    /** The stamps given were ahead of the true time: the next comes after that one. */
    void goBackTo(long stamp) {
        last = stamp;
    }

    /** The latest stamp given or heard. */
    long last() {
        return last;
    }

    /** The time of day in milliseconds since 1970, as this machine has it. */
    public long wallMillis(long now) {
        return (wallOffsetNanos + now) / 1_000_000;
    }

    /** A stamp that this clock has not given before, later than all it has given and heard. */
    public long next(long now) {
        last = Math.max(last + 1, at(wallMillis(now)));
        return last;
    }

    /** The clock is at least there from now on. */
    public void witness(long stamp) {
        last = Math.max(last, stamp);
    }

    /** The latest stamp given or heard, or the time of day if that is later. */
    public long time(long now) {
        return Math.max(last, at(wallMillis(now)));
    }
}
