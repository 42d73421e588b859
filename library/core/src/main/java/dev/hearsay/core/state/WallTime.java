package dev.hearsay.core.state;

/**
 * One reading of a wall clock, which the monotonic clock carries forward. Immutable.
 *
 * @param millis what the wall clock showed, in milliseconds since 1970
 * @param readAt when it did, in nanoseconds of the monotonic clock
 */
public record WallTime(long millis, long readAt) {
    /** Two readings of a clock that differ by more than this show that it was set. */
    public static final long STEP_MILLIS = 1000;

    /** Returns what the wall clock shows at that time of the monotonic clock. */
    public long at(long now) {
        return millis + Math.floorDiv(now - readAt, 1_000_000L);
    }

    /** Returns by how many milliseconds this clock is ahead of another; negative if it is behind. */
    public long minus(WallTime other) {
        return millis - other.at(readAt);
    }
}
