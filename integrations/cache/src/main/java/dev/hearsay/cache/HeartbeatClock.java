package dev.hearsay.cache;

import org.jspecify.annotations.Nullable;

/** Tells when the heartbeats of one session were sent, in local time. The fastest recent one counts as instant. Not thread-safe. */
final class HeartbeatClock {
    private final Group group;
    private long sentNanos;

    /** Since when all heartbeats have arrived late. */
    private @Nullable Long lateSince;

    /** Begins with the arrival of the first heartbeat. */
    HeartbeatClock(Group group, long now) {
        this.group = group;
        this.sentNanos = now;
    }

    /** Returns the time of the next heartbeat, which was sent so long after the previous one. */
    long date(long elapsed, long now, Runnable onStandstill) {
        // Time advances by the sender's clock, so a heartbeat that has waited in a queue does not look fresh.
        sentNanos += Math.min(now - sentNanos, elapsed + Group.drift(elapsed));
        if (now - sentNanos < group.stalenessNanos() / 2) {
            lateSince = null;
        } else if (lateSince == null) {
            lateSince = now;
        } else if (now - lateSince >= group.giveUpNanos()) {
            // A lasting delay means that the sender's clock has stood still, as in a suspended machine.
            onStandstill.run();
            sentNanos = now;
            lateSince = null;
        }
        return sentNanos;
    }
}
