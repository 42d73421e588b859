package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;

/**
 * Applies an accusation by this node or another member (memberlist's {@code suspectNode}). The first row that fits decides:
 *
 * <pre>
 *   the accusation                                                this node
 *   is about this node                                            refutes it
 *   is about a member that is unknown, dead or restarting,        ignores it
 *     or about an older incarnation
 *   comes from an accuser that is not trusted                     ignores it
 *   is about a suspect, in the suspected incarnation              counts it as a confirmation
 *   any other                                                     raises a suspicion
 * </pre>
 *
 * <p>A new suspicion and a confirmation that counts are gossiped on.
 */
final class Accusations {
    private final NodeContext node;
    private final Membership membership;
    private final Rumors rumors;
    private final OpenCases doubts;
    private final Countdown countdown;
    private final SecondOpinions opinions;
    private final CatchUp catchUp;

    Accusations(
            NodeContext node,
            Membership membership,
            Rumors rumors,
            OpenCases doubts,
            Countdown countdown,
            SecondOpinions opinions,
            CatchUp catchUp) {
        this.node = node;
        this.membership = membership;
        this.rumors = rumors;
        this.doubts = doubts;
        this.countdown = countdown;
        this.opinions = opinions;
        this.catchUp = catchUp;
    }

    /** @param waited how long this node's probe of the member has waited, in nanoseconds; 0 without a probe */
    void onSuspect(Message.Suspect news, long waited, long now, Outbox out) {
        Member known = node.table().find(news.node());
        if (known != null && node.isSelf(known)) {
            membership.defend(news.incarnation());
        } else if (known == null || isStale(news, known, now)) {
            node.counters().count(Counter.NEWS_STALE);
        } else if (!membership.trusts(news.accuser(), doubts.isChallenged(news.node()), now)) {
            node.counters().count(Counter.ACCUSATIONS_IGNORED);
        } else if (repeats(news, known)) {
            confirm(news, now, out);
        } else {
            raise(known, news, waited, now, out);
        }
    }

    private boolean isStale(Message.Suspect news, Member known, long now) {
        boolean wins =
                Precedence.overrides(MemberState.SUSPECT, news.incarnation(), known.claimed(), known.incarnation());
        return membership.restarts().excuses(known, news.incarnation(), now) || !(wins || repeats(news, known));
    }

    private static boolean repeats(Message.Suspect news, Member known) {
        return known.claimed() == MemberState.SUSPECT && news.incarnation() == known.incarnation();
    }

    private void raise(Member known, Message.Suspect news, long waited, long now, Outbox out) {
        membership.damping.accused(news.node(), news.accuser(), now);
        rumors.spread(news);
        membership.declare(known, MemberState.SUSPECT, news.incarnation(), news.accuser(), now, out);
        Suspicion suspicion = newSuspicion(news, waited, now);
        doubts.suspect(suspicion);
        catchUp.planIfPaused(now, out);
        countdown.schedule(suspicion, now, out);
        opinions.onRaised(suspicion, now, out);
    }

    private Suspicion newSuspicion(Message.Suspect news, long waited, long now) {
        Config config = node.config();
        int members = node.table().live();
        long min = Suspicion.minTimeout(config.suspicionMult(), members, config.protocolPeriodNanos());
        return new Suspicion(
                news.node(),
                news.incarnation(),
                news.accuser(),
                now,
                opinions.shortestTimeout(min, waited),
                min * config.suspicionMaxMult(),
                Suspicion.confirmationsWanted(config.confirmations(), members));
    }

    private void confirm(Message.Suspect news, long now, Outbox out) {
        membership.damping.accused(news.node(), news.accuser(), now);
        Suspicion suspicion = doubts.suspicion(news.node());
        if (suspicion != null && suspicion.confirm(news.accuser(), now)) {
            countdown.schedule(suspicion, now, out);
            rumors.spread(news);
            opinions.onConfirmed(now, out);
        } else {
            node.counters().count(Counter.NEWS_STALE);
        }
    }
}
