package dev.hearsay.node.lease;

/**
 * A moment on both clocks of a member.
 *
 * @param nanos on the monotonic clock, which may stop while the machine is suspended
 * @param wallMicros since 1970 on the wall clock, which may jump
 */
record Time(long nanos, long wallMicros) {
    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1000 * MILLISECOND;

    Time plus(long delayNanos) {
        return new Time(nanos + delayNanos, wallMicros + delayNanos / 1000);
    }

    /** Returns the nanoseconds until a moment, by the clock that gets there first. */
    long until(Time end) {
        return Math.min(end.nanos - nanos, (end.wallMicros - wallMicros) * 1000);
    }
}
