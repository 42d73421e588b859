package dev.hearsay.cache;

import java.util.concurrent.TimeUnit;

/**
 * Limits the periodic heartbeats that stranded instances cause. Without it, one instance could keep a large group sending
 * from all to all, and that load would strand further ones. Not thread-safe.
 */
final class HeartbeatBudget {
    /** The whole group's lasting rate. It keeps the bound among about four times as many instances. */
    private static final int PER_INTERVAL = 8;

    /** For how long all may send in each interval: a little longer than it takes to replace a dead connection. */
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(12);

    private final long intervalNanos;
    private long savedNanos = BURST_NANOS;

    HeartbeatBudget(Group group) {
        this.intervalNanos = group.heartbeatNanos();
    }

    /** Called once in each interval. Returns whether a wanted heartbeat may be sent, if so many instances share the rate. */
    boolean allows(boolean wanted, int senders) {
        savedNanos = Math.min(BURST_NANOS + intervalNanos, savedNanos + intervalNanos * PER_INTERVAL / senders);
        boolean allowed = wanted && savedNanos >= intervalNanos;
        if (allowed) {
            savedNanos -= intervalNanos;
        }
        return allowed;
    }
}
