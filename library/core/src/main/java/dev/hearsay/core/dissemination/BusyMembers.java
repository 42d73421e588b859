package dev.hearsay.core.dissemination;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Load;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers.Ability;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Keeps a flow of mail from overwhelming a slow member. Mail that leaves at once costs each receiver up to three times the
 * packets of mail that gathers first, and a member that falls behind with its packets answers pings too late.
 *
 * <p>A sender cannot see that, because nobody acknowledges mail. So a member that runs late in a flow answers mail with a
 * {@link #NOTICE}, like the explicit congestion notification of RFC 3168. It then counts as <em>busy</em> for {@value
 * #BUSY_SECONDS} s, in which its senders {@linkplain #gatherNanos gather} their mail. A late sender does so too.
 *
 * <p>Serf's agents and members of 0.10.0 send no notice, so mail always gathers beside them. Single items never wait.
 */
public final class BusyMembers {
    /** Says that its sender has fallen behind. It answers mail in a flow, and also goes with acks and refutations. */
    public static final Message.Extension NOTICE = new Message.Extension(1, 7, Bytes.EMPTY);

    /** Events, queries and writes make a flow once they are half a second ahead of this rate. */
    private static final int FLOW_PER_SECOND = 16;

    /** A member that is still too slow afterwards falls behind once more, for a fraction of a second. A guess. */
    private static final long BUSY_SECONDS = 30;

    /** How long a member that barely keeps up needs for the packets that have piled up before its notice. A guess. */
    private static final long CATCH_UP_SECONDS = 5;

    /** A late member repeats its notices, because one may be lost, but sends about this many a second in all. */
    private static final int NOTICES_PER_SECOND = 5;

    /** A lag of the probe timeout divided by this is late, and still leaves time to catch up. */
    private static final int LATE = 5;

    private static final long SECOND = 1_000_000_000L;

    private final NodeContext node;
    private final TokenBucket items = new TokenBucket(FLOW_PER_SECOND);

    /** When each member was last known to be late, this node included. */
    private final Map<String, Long> lateAt = new LinkedHashMap<>();

    /** When this node last sent each member a notice. */
    private final Map<String, Long> toldAt = new LinkedHashMap<>();

    private boolean allSendNotices;

    /** Identifies the member list for which {@link #allSendNotices} holds. */
    private long listVersion;

    public BusyMembers(NodeContext node) {
        this.node = node;
    }

    /** Counts an event, a query or an entry that is new here, whoever has made it. */
    public void onItem(long now) {
        if (items.open(now)) {
            items.drain(1);
        }
    }

    /** Takes the driver's measurement. A pause of the garbage collector says nothing about the member's speed. */
    public void onLoad(Load load, long now) {
        if (load.lagNanos() - load.collectionNanos() >= node.config().probeTimeoutNanos() / LATE && isFlow(now)) {
            lateAt.put(node.name(), now);
        }
    }

    /** Answers mail with a notice, if this node has just been late. */
    public void onMail(Address from, long now, Outbox out) {
        Member sender =
                isRecent(lateAt, node.name(), SECOND, now) ? node.table().find(from) : null;
        long repeat = Math.min(node.table().live(), Dissemination.SMALL_POOL) * SECOND / NOTICES_PER_SECOND;
        if (sender != null && sendsNotices(sender) && !isRecent(toldAt, sender.name(), repeat, now)) {
            note(toldAt, sender, now);
            out.send(from, NOTICE);
        }
    }

    /** Takes a notice. That of a stranger is ignored. */
    public void onNotice(Address from, long now) {
        Member sender = node.table().find(from);
        if (sender != null) {
            note(lateAt, sender, now);
        }
    }

    /**
     * Returns how long mail has to gather; 0 unless there is a flow, and a member that is not known to keep up with it.
     *
     * @param usualNanos what a slow member needs for this kind of mail. One that has just been late gets twice that, to catch up
     */
    public long gatherNanos(long usualNanos, long now) {
        if (!isFlow(now)) {
            return 0;
        }
        forgetOld(lateAt, now);
        if (lateAt.values().stream().anyMatch(time -> now - time < CATCH_UP_SECONDS * SECOND)) {
            return 2 * usualNanos;
        }
        return lateAt.isEmpty() && allSendNotices() ? 0 : usualNanos;
    }

    /** Returns whether there is a flow, and that member has said that it cannot keep up. */
    boolean isBusy(Member member, long now) {
        return isRecent(lateAt, member.name(), BUSY_SECONDS * SECOND, now) && isFlow(now);
    }

    private boolean isFlow(long now) {
        return !items.halfFull(now);
    }

    /** A large pool is not searched. Its mail reaches only some members, so gossip sets the pace anyway. */
    private boolean allSendNotices() {
        int live = node.table().live();
        if (listVersion != node.table().sum() + live) {
            listVersion = node.table().sum() + live;
            allSendNotices = live <= Dissemination.SMALL_POOL;
            for (int i = 0; allSendNotices && i < live; i++) {
                allSendNotices = sendsNotices(node.table().at(i));
            }
        }
        return allSendNotices;
    }

    private boolean sendsNotices(Member member) {
        return node.peers().can(member, Ability.BUSY_NOTICES);
    }

    private static boolean isRecent(Map<String, Long> times, String member, long nanos, long now) {
        Long time = times.get(member);
        return time != null && now - time < nanos;
    }

    private static void note(Map<String, Long> times, Member member, long now) {
        forgetOld(times, now);
        times.put(member.name(), now);
    }

    private static void forgetOld(Map<String, Long> times, long now) {
        times.values().removeIf(time -> now - time >= BUSY_SECONDS * SECOND);
    }
}
