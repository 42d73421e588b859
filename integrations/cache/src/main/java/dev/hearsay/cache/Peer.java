package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.cache.CollectorView.Confirmation;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this instance knows of another one in its group. Not thread-safe.
 *
 * <p>Each process of the peer either ends with a last heartbeat, or costs a clear. Heartbeats and the member list arrive
 * independently, so either may be about an earlier process than the other.
 */
final class Peer {
    private static final Logger LOG = LoggerFactory.getLogger(Peer.class);

    /** What this instance expects of the peer. */
    private enum Wait {
        /** The peer has retired, has no caches, or is not live and was given up or never awaited. */
        NOTHING,
        /** The peer takes part, so its silence may hide invalidations. */
        REPORTS,
        /** The peer has left. Its last heartbeat may arrive until the staleness bound is reached. */
        LAST_HEARTBEAT
    }

    private final Group group;
    private final String name;
    private final LocalCaches caches;
    private final Processes processes;
    private final Gaps gaps;
    /** For each of the latest sessions, the number in its last heartbeat. */
    private final Map<Long, Long> sequences = new LinkedHashMap<>();

    private HeartbeatClock clock;
    private Wait wait;
    private @Nullable Heartbeat last;
    private byte @Nullable [] lastFact;
    private long confirmedNanos;
    private long heardNanos;
    /** Whether invalidations after the last heartbeat may be missing, and the caches were not cleared for them. */
    private boolean open;
    /** Whether the member list has ever shown the peer as live, or a collector as awaited. */
    private boolean met;
    /** Since when the member list shows the peer's process as live; null while it does not. */
    private @Nullable Long liveSince;
    /** Whether its heartbeat has vanished while it was not live, which only an expiry does. */
    private boolean expired;
    /** A position that was confirmed before its heartbeat has arrived. */
    private @Nullable Confirmation pending;

    Peer(Group group, String name, @Nullable ClusterMember member, LocalCaches caches, long now) {
        this.group = group;
        this.name = name;
        this.caches = caches;
        this.processes = new Processes(member);
        this.gaps = new Gaps(group, name, caches);
        this.clock = new HeartbeatClock(group, now);
        this.wait = isLive(member) ? Wait.REPORTS : Wait.NOTHING;
        this.confirmedNanos = now;
        this.heardNanos = now;
    }

    /** Returns the local time up to which heartbeats have covered all of the peer's invalidations. */
    long confirmedNanos() {
        return confirmedNanos;
    }

    /** Returns how old an invalidation may be whose page or last heartbeat is still on its way; 0 if there is none. */
    long inTransitNanos(long now) {
        return Math.max(gaps.ageNanos(now), wait == Wait.LAST_HEARTBEAT ? now - confirmedNanos : 0);
    }

    /** Returns the time since its last sign of life. */
    long silentNanos(long now) {
        return Math.min(now - confirmedNanos, now - heardNanos);
    }

    /** Returns up to which number all invalidations of the session have been applied. */
    long applied(long session) {
        return last != null && last.session() == session ? gaps.applied(last) : 0;
    }

    /** Returns how many invalidations the session's heartbeats have counted; 0 if the session is unknown. */
    long heardUpTo(long session) {
        return sequences.getOrDefault(session, 0L);
    }

    Mode mode() {
        return last == null ? Mode.NO_COLLECTORS : last.mode();
    }

    /** Returns whether it takes part in that mode. A stranded peer that falls silent no longer does. */
    boolean isIn(Mode wanted, long now) {
        return awaited() && mode() == wanted && (wanted != Mode.STRANDED || silentNanos(now) < group.stalenessNanos());
    }

    /** Returns whether the peer's silence may hide invalidations. */
    boolean awaited() {
        return wait == Wait.REPORTS;
    }

    /** Returns whether the peer may be running, but has never been live in the member list. */
    boolean isUnmet() {
        return !met && !awaited() && (last == null || !last.retired());
    }

    /** Begins the wait for an {@linkplain #isUnmet unmet} peer, which has been silent since that time. */
    void awaitSince(long nanos) {
        met = true;
        wait = Wait.REPORTS;
        confirmedNanos = nanos;
        heardNanos = nanos;
    }

    /** Returns whether nothing is outstanding, and the peer has long been silent. */
    boolean isObsolete(long now) {
        return wait == Wait.NOTHING && !open && gaps.ageNanos(now) == 0 && silentNanos(now) >= group.giveUpNanos();
    }

    boolean hasHeard(ClusterMember process) {
        return processes.hasHeard(process.processId());
    }

    boolean considersFailed(String member) {
        return last != null && last.mode().periodic() && last.failed().contains(member.hashCode());
    }

    /** Stops waiting for the peer until it is live or reports again. What it did last is unknown. */
    void giveUp(ClearCause cause) {
        if (wait != Wait.NOTHING || open) {
            wait = Wait.NOTHING;
            open = false;
            processes.settle();
            caches.clear(cause, name);
        }
    }

    /** Notes that the peer's process has ended. One clear covers all that it did, and its old reports no longer count. */
    void onGone(ClearCause cause, long now) {
        giveUp(cause);
        confirmedNanos = now;
    }

    /** Takes the member of an event, whose process may have come and gone between two looks at the list. */
    void onEvent(ClusterMember member) {
        if (processes.wasMissed(member)) {
            caches.clear(ClearCause.RESTART, name);
        }
    }

    /**
     * Compares the last heartbeat with the member list, and ends the waits that are overdue.
     *
     * @param published whether the state has a heartbeat of the peer
     */
    void review(@Nullable ClusterMember member, boolean published, long now) {
        gaps.fill(now);
        if (member == null || !isLive(member)) {
            liveSince = null;
        } else if (liveSince == null || !processes.isListed(member)) {
            liveSince = now;
        }
        if (member != null && processes.replacesUnheard(member)) {
            caches.clear(ClearCause.RESTART, name);
        }
        expired = !published && (expired || liveSince == null);
        if (liveSince != null) {
            met = true;
            reviewLive(published, now - liveSince, now);
        } else if (member != null && member.status() == ClusterMember.Status.LEFT) {
            reviewLeft(now);
        } else if (awaited()) {
            // A failed member may be cut off and still write. Presence tells when it has ended, or forgets it.
            if (silentNanos(now) >= group.giveUpNanos()
                    && (group.givesUp() || (member == null && !group.unlisted().contains(name)))) {
                stopWaiting(ClearCause.FAILURE);
            }
        } else if (wait == Wait.LAST_HEARTBEAT || silentNanos(now) >= group.stalenessNanos()) {
            giveUp(ClearCause.FAILURE);
        }
    }

    private void stopWaiting(ClearCause cause) {
        if (awaited()) {
            LOG.warn(
                    "Cache group {} stops waiting for member '{}'. If that member is still running, its invalidations are missed until it is reachable again",
                    group.name(),
                    name);
        }
        giveUp(cause);
    }

    private void reviewLive(boolean published, long liveNanos, long now) {
        if (!published && !processes.listsSender()) {
            // A new process has no caches so far. After a long split, its heartbeat may also be on its way.
            if (!expired || liveNanos >= group.giveUpNanos()) {
                if (open || (expired && awaited())) {
                    caches.clear(ClearCause.RESTART, name);
                }
                open = false;
                wait = Wait.NOTHING;
            }
            if (liveNanos >= group.giveUpNanos()) {
                processes.settle();
            }
        } else if (last != null
                && last.retired()
                && (processes.listsSender() || !last.sender().isKnown())) {
            open = false;
            wait = Wait.NOTHING;
        } else if (!published && group.givesUp() && silentNanos(now) >= group.giveUpNanos()) {
            // The heartbeat has expired, as it does after a leap of the clock.
            stopWaiting(ClearCause.SILENCE);
        } else {
            // This includes a new process whose heartbeat is outranked by one from a clock that was ahead.
            open |= last == null || !last.retired();
            await(Wait.REPORTS, now);
        }
    }

    private void reviewLeft(long now) {
        // From a clock that is far behind, a heartbeat has expired when it arrives.
        if (open || processes.listsUnheard()) {
            await(Wait.LAST_HEARTBEAT, now);
            if (now - confirmedNanos >= group.stalenessNanos()) {
                onGone(ClearCause.LEAVE, now);
            }
        } else {
            wait = Wait.NOTHING;
            processes.settle();
        }
    }

    private void await(Wait next, long now) {
        if (wait == Wait.NOTHING) {
            confirmedNanos = now;
        }
        wait = next;
    }

    /** Returns the heartbeat in a fact; null if the fact is unreadable, or the same as at the last call. */
    @Nullable Heartbeat decodeIfChanged(byte[] fact) {
        if (Arrays.equals(fact, lastFact)) {
            return null;
        }
        lastFact = fact;
        return Heartbeat.decode(fact);
    }

    /** Applies what is new in a heartbeat. */
    void receive(Heartbeat next, @Nullable ClusterMember member, long now) {
        Heartbeat previous = last;
        if (next.equals(previous) || (previous != null && next.precedes(previous))) {
            return;
        }
        boolean continues = previous != null && previous.session() == next.session();
        long sent = now;
        long applied = 0;
        if (previous != null && continues) {
            applied = previous.sequence();
            sent = clock.date(next.sentNanos() - previous.sentNanos(), now, () -> caches.clear(ClearCause.CLOCK, name));
        } else {
            if (!next.leavesNothingOutAfter(previous)) {
                caches.clear(ClearCause.RESTART, name);
            }
            clock = new HeartbeatClock(group, now);
        }
        next.listedAfter(applied).forEach(caches::apply);
        gaps.add(next, applied, wait == Wait.NOTHING ? now : confirmedNanos);
        // Stores and healed splits bring the heartbeats of dead members, so only a live member's begins a wait.
        if (awaited() || isLive(member)) {
            heardNanos = sent;
            // Rare heartbeats cannot be dated well, so they do not prolong a wait.
            if ((next.mode().periodic() || !awaited() || !continues) && sent - confirmedNanos > 0) {
                confirmedNanos = sent;
            }
            // Sessions have no order, so the end of another one does not show that the peer has stopped.
            wait = next.retired() && continues ? Wait.NOTHING : Wait.REPORTS;
        }
        open = !next.retired();
        processes.onHeartbeat(next.sender(), member);
        remember(next);
        Confirmation early = pending;
        pending = null;
        if (early != null) {
            confirm(early, now);
        }
    }

    private void remember(Heartbeat heartbeat) {
        last = heartbeat;
        sequences.put(heartbeat.session(), heartbeat.sequence());
        if (sequences.size() > Processes.MAX_HEARD) {
            sequences.remove(sequences.keySet().iterator().next());
        }
    }

    /** Takes a collector's word. It counts once a heartbeat with that position has arrived. */
    void confirm(Confirmation confirmation, long now) {
        Position position = confirmation.position();
        if (last == null
                || last.retired()
                || position.session() != last.session()
                || confirmation.nanos() - confirmedNanos <= 0
                || now - confirmation.nanos() >= group.stalenessNanos()) {
            return;
        }
        if (wait == Wait.NOTHING) {
            wait = Wait.REPORTS;
        }
        open = true;
        heardNanos = now - Math.min(now - heardNanos, now - confirmation.nanos());
        if (position.sequence() <= last.sequence()) {
            confirmedNanos = confirmation.nanos();
        } else if (pending == null || pending.position().equals(position)) {
            // A later position does not replace it: a busy sender would always be ahead.
            pending = confirmation;
        }
    }

    private static boolean isLive(@Nullable ClusterMember member) {
        return member != null && member.status().live();
    }
}
