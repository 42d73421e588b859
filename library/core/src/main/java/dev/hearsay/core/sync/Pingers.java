package dev.hearsay.core.sync;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.WorkBudget.Work;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;

/**
 * Joins a stranger that pings this node by name. The stranger probably knew an earlier process of this node, and has not
 * noticed the restart. The join passes the usual admission, and merges only lists that have a member in common.
 */
public final class Pingers {
    /** Drivers number their joins from 1, so nobody waits for this one. */
    private static final long JOIN = 0;

    /** A node that knows more members is in a mass start, where most pingers are strangers. A guess. */
    private static final int MAX_MEMBERS = 32;

    private final NodeContext node;
    private final Membership membership;
    private final AntiEntropy antiEntropy;
    private boolean enabled;
    private boolean hasTried;
    private long triedAt;

    public Pingers(NodeContext node, Membership membership, AntiEntropy antiEntropy) {
        this.node = node;
        this.membership = membership;
        this.antiEntropy = antiEntropy;
    }

    public void enable(boolean on) {
        enabled = on;
    }

    public void onPing(Address from, Message.Ping ping, long now, Outbox out) {
        Address pinger = ping.sourceAddress() == null ? from : ping.sourceAddress();
        if (ping.target().equals(node.name()) && takesTurn(pinger, now)) {
            antiEntropy.rejoin(JOIN, pinger, true, out);
        }
    }

    /**
     * Returns whether to ignore a rumor, because both its sender and its subject are strangers. The cluster that had this
     * address before still gossips to it. This node joins the subject instead, which shows its cluster.
     */
    public boolean intercepts(Address from, Message.Alive news, long now, Outbox out) {
        boolean doubtful = isWatching()
                && membership.mergeRule().hasSeeds()
                && node.table().find(news.node()) == null
                && node.table().find(from) == null;
        if (doubtful && takesTurn(news.address(), now)) {
            antiEntropy.joinAfterRumor(JOIN, news.address(), out);
        }
        return doubtful;
    }

    private boolean isWatching() {
        return enabled && !membership.leaving() && node.table().size() <= MAX_MEMBERS;
    }

    /** Allows at most one join in a protocol period, because a packet can be forged. */
    private boolean takesTurn(Address stranger, long now) {
        boolean allowed = isWatching()
                && (!hasTried || now - triedAt >= node.config().protocolPeriodNanos())
                && node.table().find(stranger) == null
                && node.admission().reaches(stranger)
                && node.affords(Work.EXTRA_JOIN, now);
        if (allowed) {
            hasTried = true;
            triedAt = now;
        }
        return allowed;
    }
}
