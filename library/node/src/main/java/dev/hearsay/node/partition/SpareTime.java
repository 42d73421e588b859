package dev.hearsay.node.partition;

/**
 * The part of a leave's time that the calls of {@code onRelease} do not need, judged by those that have returned. Request
 * handlers may use half of it. The other half covers the transfers, and a wrong estimate. Thread-safe.
 */
final class SpareTime {
    private final long beganAt;
    private final long leaveNanos;
    private final int partitions;
    private int released;
    private long releasingNanos;

    SpareTime(long now, long leaveNanos, int partitions) {
        this.beganAt = now;
        this.leaveNanos = leaveNanos;
        this.partitions = partitions;
    }

    /** Notes how long a call of {@code onRelease} has taken. */
    synchronized void onReleased(long nanos) {
        released++;
        releasingNanos += nanos;
    }

    synchronized boolean isHalfUsed(long now) {
        long spare = leaveNanos - releasingNanos / Math.max(1, released) * partitions;
        return now - beganAt - releasingNanos >= spare / 2;
    }

    boolean endsAfter(long now, long nanos) {
        return leaveNanos - (now - beganAt) > nanos;
    }
}
