package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import org.jspecify.annotations.Nullable;

/** What this instance knows of another one in its group. Not thread-safe. */
final class Peer {

    /** Two monotonic clocks may drift apart by one part in this many. */
    private static final int DRIFT = 1000;

    private final Group group;
    private @Nullable Heartbeat last;
    private long confirmedNanos;
    private boolean awaited;
    /** Whether invalidations after the last heartbeat may be missing, and the caches were not cleared for them. */
    private boolean open;
    /** Whether the process that sent the last heartbeat has left. */
    private boolean left;
    /** The member at its last heartbeat or leave; null if this node did not list it. */
    private @Nullable ClusterMember known;
    /** Since when all heartbeats have arrived late. */
    private @Nullable Long lateSince;

    Peer(Group group, long now, boolean awaited) {
        this.group = group;
        this.confirmedNanos = now;
        this.awaited = awaited;
    }

    /** Returns the local time up to which all of the peer's invalidations have been applied. */
    long confirmedNanos() {
        return confirmedNanos;
    }

    /** Returns whether the peer's silence may hide invalidations. */
    boolean awaited() {
        return awaited;
    }

    /** Returns whether that very process was heard, and owes its next heartbeat. */
    boolean awaits(ClusterMember member) {
        return awaited && known != null && member.isSameProcess(known);
    }

    boolean considersFailed(String member) {
        return last != null && last.failed().contains(member.hashCode());
    }

    /** Stops waiting for the peer until its next heartbeat. What it did last is unknown. */
    void giveUp(LocalCaches caches) {
        if (awaited || open) {
            awaited = false;
            open = false;
            caches.clear();
        }
    }

    /**
     * Notes that the peer's process has left, and sends nothing more. One that was never heard may have
     * come and gone between two looks while the old heartbeat outranked its own.
     */
    void onLeft(ClusterMember member, LocalCaches caches) {
        open |= known == null || !member.isSameProcess(known);
        known = member;
        left = true;
        giveUp(caches);
    }

    /** Notes that a new process has removed the heartbeat. If the old one had said everything, nothing is missing. */
    void onRestart(LocalCaches caches) {
        if (open || last == null) {
            giveUp(caches);
        }
    }

    /**
     * Waits again for a peer that has come back. A new process replaces or removes the old heartbeat. Until that shows
     * here, it may be invalidating unheard: an old heartbeat from a clock that was ahead outranks its own.
     */
    void onLive(long now) {
        if (!awaited && (left || (last != null && !last.retired()))) {
            awaited = true;
            confirmedNanos = now;
        }
        left = false;
    }

    /** Applies what is new in a heartbeat. */
    void receive(Heartbeat next, @Nullable ClusterMember member, boolean live, long now, LocalCaches caches) {
        Heartbeat previous = last;
        if (next.equals(previous) || (previous != null && next.precedes(previous))) {
            return;
        }
        long applied = 0;
        if (previous != null && previous.session() == next.session()) {
            applied = previous.sequence();
            // Time advances by the sender's clock, so a heartbeat that has waited in a queue does not look fresh.
            long elapsed = next.sentNanos() - previous.sentNanos();
            confirmedNanos += Math.min(now - confirmedNanos, elapsed + elapsed / DRIFT);
        } else {
            if (previous != null) {
                // The end of the earlier session, or a whole session in between, may be missing.
                caches.clear();
            }
            confirmedNanos = now;
        }
        resynchronize(now, caches);
        if (applied < next.forgotten()) {
            caches.clear();
        } else {
            next.after(applied).forEach(caches::apply);
        }
        // Sessions have no order, so the end of another one does not show that a failed peer has stopped.
        boolean ended =
                next.retired() && (live || !awaited || previous == null || previous.session() == next.session());
        // A first heartbeat may be what a dead member has left behind.
        awaited = !ended && (awaited || previous != null);
        open = !ended;
        left = false;
        known = member;
        last = next;
    }

    /** A lasting delay means that the peer's clock has stood still, as in a suspended machine. */
    private void resynchronize(long now, LocalCaches caches) {
        if (now - confirmedNanos < group.stalenessNanos() / 2) {
            lateSince = null;
        } else if (lateSince == null) {
            lateSince = now;
        } else if (now - lateSince >= group.giveUpNanos()) {
            caches.clear();
            confirmedNanos = now;
            lateSince = null;
        }
    }
}
