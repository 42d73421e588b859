package dev.hearsay.core.state.spread;

import dev.hearsay.core.Address;
import org.jspecify.annotations.Nullable;

/**
 * How long members take to send a requested entry. As in TCP, one request at a time is timed, and the timeout is the
 * smoothed round trip plus four deviations (RFC 6298). One estimate covers all members: most are asked too rarely for their own.
 */
final class AnswerTime {
    /** An answer that takes longer is lost, or comes from a member that was paused. */
    private static final long LONGEST_NANOS = 500_000_000;

    private @Nullable Address asked;
    private long hash;
    private long askedAt;
    private long smoothed;
    private long deviation;

    void onRequest(long requested, Address to, long now) {
        if (asked == null || now - askedAt > LONGEST_NANOS) {
            asked = to;
            hash = requested;
            askedAt = now;
        }
    }

    void onPacket(long arrived, Address from, long now) {
        if (arrived == hash && asked != null && asked.equals(from) && now - askedAt <= LONGEST_NANOS) {
            long error = now - askedAt - smoothed;
            smoothed += error / 8;
            deviation += (Math.abs(error) - deviation) / 4;
            asked = null;
        }
    }

    long timeoutNanos() {
        return Math.min(LONGEST_NANOS, smoothed + 4 * deviation);
    }
}
