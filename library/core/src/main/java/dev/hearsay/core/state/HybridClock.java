package dev.hearsay.core.state;

/**
 * A hybrid logical clock (Kulkarni et al. 2014) over the pool's time. It is later than every stamp that it has seen
 * within the allowed skew. It ignores stamps beyond that, and falls when the time is set back, so a wrong stamp does
 * not spread to other keys. A write whose stamp is too low gets a {@linkplain Entry#floor floor}.
 *
 * <p>A stamp has 64 bits: milliseconds since 1970 in the upper 48, a counter in the lower 16. A counter that overflows
 * carries into the milliseconds.
 */
public final class HybridClock {
    private static final int COUNTER_BITS = 16;
    /** The last millisecond since 1970 that a stamp can hold. */
    public static final long MAX_MILLIS = Long.MAX_VALUE >>> COUNTER_BITS;

    private final long skewMillis;
    private WallTime wall = new WallTime(0, 0);
    private long leadMillis;
    private long last;
    private int steps;

    /** Creates a clock whose stamps may run ahead of the wall time by {@code skewNanos}. */
    public HybridClock(long skewNanos) {
        this.skewMillis = Math.max(WallTime.STEP_MILLIS, skewNanos / 1_000_000);
    }

    /** Returns the first stamp of a millisecond since 1970. */
    public static long at(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    /** Returns a stamp's milliseconds since 1970. */
    public static long millis(long stamp) {
        return stamp >>> COUNTER_BITS;
    }

    /** Sets the wall time, which the monotonic clock advances until the next call. */
    public void set(long wallMillis, long now) {
        steps += Math.abs(wallMillis - wall.at(now)) > WallTime.STEP_MILLIS ? 1 : 0;
        wall = new WallTime(wallMillis, now);
    }

    /** Sets by how many milliseconds the true time may be later than the wall time. */
    public void setLead(long millis) {
        leadMillis = millis;
    }

    /**
     * Returns how often the wall time has jumped. The first reading counts, and so does a suspended machine, whose
     * monotonic clock stands still.
     */
    public int steps() {
        return steps;
    }

    /** Returns by how much two clocks may differ and still agree. */
    public long skewMillis() {
        return skewMillis;
    }

    /** Returns the wall time as it was last set. */
    public WallTime wall() {
        return wall;
    }

    /** Returns the wall time, in milliseconds since 1970. */
    public long wallMillis(long now) {
        return wall.at(now);
    }

    /** Returns the latest time that may be the true one. It dates what must not end early: facts and tombstones. */
    public long latestMillis(long now) {
        return wallMillis(now) + leadMillis;
    }

    /** Issues a stamp that is later than all that this clock has issued or seen within the skew. */
    public long next(long now) {
        last = Math.max(isAhead(last, now) ? 1 : last + 1, at(wallMillis(now)));
        return last;
    }

    /** Advances the clock to at least that stamp, unless it is ahead by more than the skew. */
    public void witness(long stamp, long now) {
        if (!isAhead(stamp, now) && (stamp > last || isAhead(last, now))) {
            last = stamp;
        }
    }

    /** Returns the latest stamp issued or seen within the skew, or the wall time if that is later. */
    public long time(long now) {
        return Math.max(isAhead(last, now) ? 0 : last, at(wallMillis(now)));
    }

    private boolean isAhead(long stamp, long now) {
        return millis(stamp) - wallMillis(now) > skewMillis;
    }
}
