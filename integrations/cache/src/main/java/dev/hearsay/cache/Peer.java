package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.cache.CollectorView.Confirmation;
import org.jspecify.annotations.Nullable;

/** What this instance knows of another one in its group. Not thread-safe. */
final class Peer {
    private final Group group;
    private HeartbeatClock clock;
    private @Nullable Heartbeat last;
    private long confirmedNanos;
    private long heardNanos;
    private boolean awaited;
    /** Whether invalidations after the last heartbeat may be missing, and the caches were not cleared for them. */
    private boolean open;
    /** Whether the process that sent the last heartbeat has left. */
    private boolean left;
    /** The member at its last heartbeat or leave; null if this node did not list it. */
    private @Nullable ClusterMember known;
    /** The process that was listed as live at the first heartbeat, until a clear or its leave has covered its end. */
    private @Nullable ClusterMember presumedSender;
    /** A position that was confirmed before its heartbeat has arrived. */
    private @Nullable Confirmation pending;

    Peer(Group group, long now, boolean awaited) {
        this.group = group;
        this.clock = new HeartbeatClock(group, now);
        this.confirmedNanos = now;
        this.heardNanos = now;
        this.awaited = awaited;
    }

    /** Returns the local time up to which all of the peer's invalidations have been applied. */
    long confirmedNanos() {
        return confirmedNanos;
    }

    /** Returns the time since its last sign of life. */
    long silentNanos(long now) {
        return Math.min(now - confirmedNanos, now - heardNanos);
    }

    Mode mode() {
        return last == null ? Mode.LEGACY : last.mode();
    }

    /** Returns whether it takes part in that mode. A stranded peer that falls silent no longer does. */
    boolean isIn(Mode wanted, long now) {
        return awaited && mode() == wanted && (wanted != Mode.STRANDED || silentNanos(now) < group.stalenessNanos());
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
        return last != null && last.mode().periodic() && last.failed().contains(member.hashCode());
    }

    /** Stops waiting for the peer until it is live or reports again. What it did last is unknown. */
    void giveUp(LocalCaches caches) {
        if (awaited || open) {
            awaited = false;
            open = false;
            presumedSender = null;
            caches.clear();
        }
    }

    /**
     * Notes which process is listed. A heartbeat does not name its process, and can arrive before the news of a restart.
     * The first one may therefore have come from the successor of a process that was never heard.
     */
    void onListed(ClusterMember member, LocalCaches caches) {
        if (presumedSender != null && !member.isSameProcess(presumedSender)) {
            presumedSender = null;
            caches.clear();
        } else if (left) {
            presumedSender = null;
        }
    }

    /** Notes that the peer's process is dead. One clear covers all that it did. */
    void onGone(long now, LocalCaches caches) {
        giveUp(caches);
        confirmedNanos = now;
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
        if (open || last == null || known == null) {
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
        boolean continues = previous != null && previous.session() == next.session();
        long sent = now;
        long applied = 0;
        if (previous != null && continues) {
            applied = previous.sequence();
            sent = clock.date(next.sentNanos() - previous.sentNanos(), now, caches);
        } else {
            if (previous != null) {
                // The end of the earlier session, or a whole session in between, may be missing.
                caches.clear();
            }
            presumedSender = previous == null && live ? member : null;
            clock = new HeartbeatClock(group, now);
        }
        // Stores and healed splits bring the heartbeats of dead members, so only a live member's begins a wait.
        boolean signOfLife = awaited || live;
        if (signOfLife) {
            heardNanos = sent;
            // Rare heartbeats cannot be dated well, so they do not prolong a wait.
            if ((next.mode().periodic() || !awaited || !continues) && sent - confirmedNanos > 0) {
                confirmedNanos = sent;
            }
        }
        if (applied < next.forgotten()) {
            caches.clear();
        } else {
            next.after(applied).forEach(caches::apply);
        }
        // Sessions have no order, so the end of another one does not show that a failed peer has stopped.
        boolean ended = next.retired() && (live || !awaited || previous == null || continues);
        awaited = !ended && signOfLife;
        open = !ended;
        left = false;
        known = member;
        last = next;
        Confirmation early = pending;
        pending = null;
        if (early != null) {
            confirm(early, now);
        }
    }

    /** Takes a collector's word. It counts once all invalidations up to that position have been applied. */
    void confirm(Confirmation confirmation, long now) {
        Position position = confirmation.position();
        if (last == null
                || last.retired()
                || left
                || position.session() != last.session()
                || confirmation.nanos() - confirmedNanos <= 0
                || now - confirmation.nanos() >= group.stalenessNanos()) {
            return;
        }
        awaited = true;
        open = true;
        heardNanos = now - Math.min(now - heardNanos, now - confirmation.nanos());
        if (position.sequence() <= last.sequence()) {
            confirmedNanos = confirmation.nanos();
        } else if (pending == null || pending.position().equals(position)) {
            // A later position does not replace it: a busy sender would always be ahead.
            pending = confirmation;
        }
    }
}
