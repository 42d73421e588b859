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
 * How this node stands with the others: whether they reach it ({@link Reachability}), and whether anybody is there at all.
 *
 * <p>Nobody is if for {@value #SILENCE} protocol periods there was no sign of life: no ack or nack, over whatever way, no ping and no
 * heartbeat, although several probes in a row have asked the member, those who were to help, and over a stream ({@link ProbeTargets}).
 * Likewise if heartbeats stay away, or if all others have been given up. A node that was away itself begins to listen anew. Those who
 * have left on purpose are not missed.
 */
final class ReachMonitor {
    /** In protocol periods. */
    static final int SILENCE = 8;

    /** A node has a timer due at least once a period; if none came for so many, it was away. */
    private static final int AWAY = 2;

    private final long period;
    private final MemberTable table;
    private final Membership membership;
    private final Counters counters;
    private final ProbeTargets targets;
    private final Reachability reachability;
    private Reach told = Reach.REACHED;

    private long lookedAt;

    /** Signs of life so far, and since when there was no other. */
    private long signs;

    private long silentSince;

    /** Members whose heartbeats had stayed away until then. */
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

    /** The node begins. */
    void start(long now) {
        lookedAt = now;
        silentSince = now;
    }

    /** As of the last look. */
    Reach verdict() {
        return alone ? Reach.ALONE : reachability.verdict();
    }

    /** A protocol period is over. */
    void onPeriod(long now, Outbox out) {
        if (!membership.leaving()) {
            reachability.advance(table.live() > 1, now);
            tell(out);
        }
    }

    /** A timer was due: has anybody been heard since the last one? */
    void look(long now, Outbox out) {
        long heard = signsOfLife();
        // Who has given up everybody has to find somebody again: a late answer of one of them is not enough.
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

    /** Whether there is anybody else who has not left. */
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
