package dev.hearsay.core.detector;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Reach;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;

/**
 * Decides whether others reach this node ({@link Reachability}), and whether it is alone.
 *
 * <p>It is alone after {@value #SILENCE} protocol periods without an ack, nack, ping or heartbeat, if also several
 * probes in a row have failed ({@link ProbeTargets}), heartbeats have stopped, or all others have been given up. After
 * a pause of its own, the node starts counting again. Members that have left on purpose are not missed.
 */
final class ReachMonitor {
    /** Protocol periods without a sign of life, so that a node knows within ten seconds by default. */
    static final int SILENCE = 8;

    /** A node has a timer due at least once a period. If none fires for this many periods, it was away. */
    private static final int AWAY = 2;

    private final long period;
    private final MemberTable table;
    private final Membership membership;
    private final Counters counters;
    private final ProbeTargets targets;
    private final Reachability reachability;
    private Reach told = Reach.REACHED;

    private long lookedAt;

    /** The count of signs of life, and the time since which it has not grown. */
    private long signs;

    private long silentSince;

    /** The count of members with missed heartbeats at that time. */
    private long missedBefore;

    private boolean alone;

    ReachMonitor(NodeContext node, Membership membership, ProbeTargets targets) {
        this.period = node.config().protocolPeriodNanos();
        this.table = node.table();
        this.membership = membership;
        this.counters = node.counters();
        this.targets = targets;
        this.reachability = new Reachability(counters);
    }

    void start(long now) {
        lookedAt = now;
        silentSince = now;
    }

    /** Returns the verdict of the last check. */
    Reach verdict() {
        return alone ? Reach.ALONE : reachability.verdict();
    }

    /** Updates the reachability at the end of a protocol period. */
    void onPeriod(long now, Outbox out) {
        if (!membership.leaving()) {
            reachability.advance(table.live() > 1, now);
            tell(out);
        }
    }

    /** Checks whether anybody has been heard since the last timer. */
    void look(long now, Outbox out) {
        long heard = signsOfLife();
        // A node that has given up everybody needs a live member again. A late answer is not enough.
        boolean found = heard != signs && (!alone || table.live() > 1);
        boolean company = found || !missesAnybody();
        boolean away = now - lookedAt > AWAY * period;
        lookedAt = now;
        if (company || away) {
            signs = heard;
            silentSince = now;
            missedBefore = counters.get(Counter.HEARTBEATS_MISSED);
        }
        alone = !company && (alone || silentForLong(now));
        if (!membership.leaving()) {
            tell(out);
        }
    }

    private boolean silentForLong(long now) {
        return now - silentSince >= SILENCE * period
                && (targets.severalSilent()
                        || counters.get(Counter.HEARTBEATS_MISSED) > missedBefore
                        || table.live() == 1);
    }

    private long signsOfLife() {
        return counters.get(Counter.ACKS_RECEIVED)
                + counters.get(Counter.PROBES_ANSWERED)
                + counters.get(Counter.PINGS_RECEIVED)
                + counters.get(Counter.STREAM_PINGS_RECEIVED)
                + counters.get(Counter.HEARTBEATS);
    }

    /** Returns whether there is another member that has not left. */
    private boolean missesAnybody() {
        return table.live() > 1 || table.failed() > 0;
    }

    private void tell(Outbox out) {
        if (verdict() != told) {
            told = verdict();
            out.emit(new Event.ReachChanged(membership.self(), told));
        }
    }
}
