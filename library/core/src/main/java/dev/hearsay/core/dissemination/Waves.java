package dev.hearsay.core.dissemination;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers.Ability;
import dev.hearsay.core.membership.Rumors;
import java.util.List;

/**
 * Keeps a deploy from overflowing the gossip packets. A <em>change</em> is news that a member makes about itself: its
 * arrival, new metadata, its leave intent and its farewell. A <em>wave</em> is a run of changes among more than {@value
 * Gossip#MAIL} members.
 *
 * <p>A single rumor must be repeated in full, because a member that misses it has no reason to ask. In a wave, that member
 * hears the other changes, and so compares its list with another's each protocol period. That repairs a loss (Demers et
 * al. 1987, sections 1.2 and 1.3), and fewer repetitions suffice:
 *
 * <pre>
 *   a change is repeated    outside a wave    in a wave
 *   if it came by mail      in full           never
 *   otherwise               in full           briefly
 * </pre>
 *
 * <p>In a wave, a member mails its own changes to all, behind a {@link #MARK}. A newcomer cannot know of a wave, so it
 * always mails its arrival. A member without UDP mails nothing, because each packet would take a connection. Suspicions,
 * refutations and verdicts are no changes, and are always repeated in full.
 */
public final class Waves implements Rumors {
    /** Says that the rest of its packet has gone to all members. */
    public static final Message.Extension MARK = new Message.Extension(1, 6, Bytes.EMPTY);

    /** The level above which changes make a wave. Replacing a single member takes five, but rarely in one period. */
    private static final int WAVE = 4;

    /** Comparisons end four periods after the last change at the latest. */
    private static final int MAX_LEVEL = 8;

    /** Bounds the packets of a member that keeps changing its metadata. A guess. */
    private static final int MAILS_PER_SECOND = 4;

    /** With a fifth of all packets lost, one member in 125 misses all copies. */
    private static final int COPIES_FOR_SERF = 3;

    private final NodeContext node;
    private final Dissemination dissemination;
    private final Gossip gossip;
    private final MembersWithoutWaves earlier;
    private final TokenBucket budget = new TokenBucket(MAILS_PER_SECOND);

    /** The changes heard from others, halved each protocol period. */
    private int level;

    /** Whether the changes in the current input reach all members by mail. */
    private boolean mailed;

    public Waves(NodeContext node, Dissemination dissemination, Gossip gossip) {
        this.node = node;
        this.dissemination = dissemination;
        this.gossip = gossip;
        this.earlier = new MembersWithoutWaves(node);
    }

    @Override
    public void spread(Message.News news) {
        if (news instanceof Message.Dead dead && dead.leaving()) {
            spreadChange(news, false);
        } else {
            dissemination.spread(news);
        }
    }

    @Override
    public void spreadChange(Message.News news, boolean firstHand) {
        if (countInWave(news.node())) {
            dissemination.cutShort(false, news.node(), mailed ? null : news);
        } else {
            dissemination.spreadChange(news, firstHand || mailed);
        }
    }

    @Override
    public void spreadBriefly(Message.News news) {
        countInWave(news.node());
        if (!mailed) {
            dissemination.spreadBriefly(news);
        }
    }

    @Override
    public void spreadIntent(String member, Message.Upper intent) {
        if (intent instanceof Message.BoundLeaveIntent leave && !leave.forced() && countInWave(member)) {
            dissemination.cutShort(true, member, mailed ? null : intent);
        } else {
            dissemination.spreadIntent(member, intent);
        }
    }

    @Override
    public void spreadVacancy(Message.Dead news) {
        dissemination.spreadVacancy(news);
    }

    @Override
    public void mail(Message.News news) {
        dissemination.mail(news);
    }

    /** Counts another member's change, and returns whether comparisons stand in for its repetitions. */
    private boolean countInWave(String member) {
        if (member.equals(node.name())) {
            return false;
        }
        level = Math.min(MAX_LEVEL, level + 1);
        return isWave() && !earlier.isAnyLive();
    }

    private boolean isWave() {
        return level > WAVE && adapts(node.table().live());
    }

    private boolean adapts(int members) {
        return members > Gossip.MAIL
                && node.config().forwardDelayNanos() > 0
                && node.config().pushPullIntervalNanos() > 0;
    }

    /** Notes that the changes in the current input reach all members by mail. */
    public void expectMail() {
        mailed = true;
    }

    /** Ends an input. */
    public void afterInput() {
        mailed = false;
    }

    /** Ends a protocol period. Returns whether changes have come lately, so that this node may have missed one. */
    public boolean endPeriod() {
        boolean changed = level > 0 && node.table().live() > Gossip.MAIL;
        level /= 2;
        earlier.forget();
        return changed;
    }

    /** Returns whether a newcomer mails its own arrival to a cluster of that many members. Otherwise its seed does. */
    public boolean mailsArrival(Member newcomer, int members) {
        return adapts(members) && mails(newcomer);
    }

    /** Returns whether this node's mail would open connections, and still reach only a part of the cluster. */
    public boolean mailIsTooCostly(Member self) {
        return node.peers().can(self, Ability.WAVES) && !mails(self) && !dissemination.mailReachesAll();
    }

    private boolean mails(Member member) {
        return node.peers().can(member, Ability.WAVES) && node.peers().can(member, Ability.DATAGRAMS);
    }

    /** Mails a change of this node to all members, if there is a wave. Returns whether it did. */
    public boolean mailInWave(Member self, Message change, long now, Outbox out) {
        boolean due = isWave() && mails(self) && budget.covers(1, now);
        if (due) {
            budget.spend(1);
            mailToAll(change, out);
        }
        return due;
    }

    /** Mails a change of this node to the members that take no part in waves. No comparison repairs their losses in time. */
    public void mailToSerf(Member self, Message change, Outbox out) {
        for (int copy = 0; copy < COPIES_FOR_SERF && mails(self) && earlier.isAnyLive(); copy++) {
            gossip.mailToAll(member -> node.peers().can(member, Ability.WAVES) ? List.of() : List.of(change), out);
        }
    }

    /** Mails a change of this node to all members. */
    public void mailToAll(Message change, Outbox out) {
        List<Message> marked = List.of(MARK, change);
        gossip.mailToAll(member -> node.peers().can(member, Ability.WAVES) ? marked : List.of(change), out);
    }
}
