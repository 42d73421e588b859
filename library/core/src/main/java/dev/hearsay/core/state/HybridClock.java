package dev.hearsay.core.state;

/**
 * A hybrid logical clock (Kulkarni et al. 2014). It stays close to the wall clock, but is later than every stamp that
 * it has seen. A write therefore gets a greater stamp than all writes that its writer knew of, however wrong the clocks
 * are.
 *
 * <p>A stamp has 64 bits: milliseconds since 1970 in the upper 48, a counter in the lower 16. A counter that overflows
 * carries into the milliseconds.
 */
public final class HybridClock {
    /** Bits of the counter. */
    static final int COUNTER_BITS = 16;

    /** The last millisecond since 1970 that a stamp can hold. */
    static final long MAX_MILLIS = Long.MAX_VALUE >>> COUNTER_BITS;

    /** The wall clock counts as set when it moves against the monotonic clock by more than this. */
    private static final long STEP_NANOS = 1_000_000_000;

    private long wallOffsetNanos;
    private long last;
    private long setBackAt;
    private long setBackNanos;
    private long beforeJump;
    private int steps;
    private int restarts;

    /** Returns the first stamp of a millisecond since 1970. */
    public static long at(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    /** Returns a stamp's milliseconds since 1970. */
    public static long millis(long stamp) {
        return stamp >>> COUNTER_BITS;
    }

    /** Takes the driver's reading of the wall clock, from which the wall time is counted until the next reading. */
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

    /**
     * Returns how often the wall clock has jumped. The first reading counts, and so does a suspended machine, whose
     * monotonic clock stands still.
     */
    int steps() {
        return steps;
    }

    /** Returns when the wall clock was last set back, on the monotonic clock; 0 if never. */
    long setBackAt() {
        return setBackAt;
    }

    /** Returns by how much the wall clock was last set back. */
    long setBackMillis() {
        return setBackNanos / 1_000_000;
    }

    /** Returns the latest stamp issued or seen before the wall clock was last set forward. */
    long beforeJump() {
        return beforeJump;
    }

    /** Forgets all stamps, because some were ahead of the true time. */
    void restart() {
        last = 0;
        restarts++;
    }

    /** Returns how often the clock was {@linkplain #restart restarted}. */
    int restarts() {
        return restarts;
    }

    /** Returns the latest stamp issued or seen. */
    long last() {
        return last;
    }

    /** Returns this machine's wall time, in milliseconds since 1970. */
    public long wallMillis(long now) {
        return (wallOffsetNanos + now) / 1_000_000;
    }

    /** Issues a stamp that is later than all that this clock has issued or seen. */
    public long next(long now) {
        last = Math.max(last + 1, at(wallMillis(now)));
        return last;
    }

    /** Advances the clock to at least that stamp. */
    public void witness(long stamp) {
        last = Math.max(last, stamp);
    }

    /** Returns the latest stamp issued or seen, or the wall time if that is later. */
    public long time(long now) {
        return Math.max(last, at(wallMillis(now)));
    }
}
