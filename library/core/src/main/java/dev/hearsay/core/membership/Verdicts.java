package dev.hearsay.core.membership;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import java.util.function.Supplier;

/**
 * Applies a verdict by this node or another member, or a member's own leave message (memberlist's {@code deadNode}). The
 * first row that fits decides:
 *
 * <pre>
 *   the message                                                   this node
 *   is about this node                                            refutes it
 *   is about an unknown member, loses by {@link Precedence},      ignores it
 *     or is a verdict on a restarting member
 *   is the member's own leave message                             lists the member as left
 *   comes from an accuser that is not trusted                     ignores it
 *   is about a member that has announced its leave                lists the member as left
 *   is about a member that may still be alive                     holds it, and probes the member
 *   any other                                                     lists the member as dead
 * </pre>
 *
 * <p>A held verdict takes effect only if a probe fails while it is held ({@link OpenCases}): see {@link Suspicions#onSilence} and
 * {@link Suspicions#onRefusal}. Otherwise a member that was cut off, and has declared everybody dead, would get them all
 * removed when it returns. A message is gossiped on when it takes effect.
 */
final class Verdicts {
    private final NodeContext node;
    private final Membership membership;
    private final Rumors rumors;
    private final OpenCases doubts;
    private final Supplier<Prober> prober;

    Verdicts(NodeContext node, Membership membership, Rumors rumors, OpenCases doubts, Supplier<Prober> prober) {
        this.node = node;
        this.membership = membership;
        this.rumors = rumors;
        this.doubts = doubts;
        this.prober = prober;
    }

    void onDead(Message.Dead news, long now, Outbox out) {
        Member known = node.table().find(news.node());
        if (known != null && node.isSelf(known)) {
            membership.defend(news.incarnation());
        } else if (known == null || isStale(news, known, now)) {
            node.counters().count(Counter.NEWS_STALE);
        } else if (news.leaving()) {
            apply(known, news, MemberState.LEFT, now, out);
        } else if (!membership.trusts(news.accuser(), doubts.isChallenged(news.node()), now)) {
            node.counters().count(Counter.ACCUSATIONS_IGNORED);
        } else if (stateAfter(news, known) == MemberState.LEFT) {
            apply(known, news, MemberState.LEFT, now, out);
        } else if (mayBeAlive(known, now)) {
            hold(known, news, now, out);
        } else {
            apply(known, news, MemberState.DEAD, now, out);
        }
    }

    private boolean isStale(Message.Dead news, Member known, long now) {
        return (!news.leaving() && membership.restarts().excuses(known, news.incarnation(), now))
                || !Precedence.overrides(
                        stateAfter(news, known), news.incarnation(), known.claimed(), known.incarnation());
    }

    /** A member that has announced its leave has left, whoever notices first (Serf's {@code handleNodeLeave}). */
    private MemberState stateAfter(Message.Dead news, Member known) {
        return news.leaving() || membership.leaves(known, news.incarnation()) ? MemberState.LEFT : MemberState.DEAD;
    }

    private boolean mayBeAlive(Member known, long now) {
        return switch (known.claimed()) {
            // This node has heard no accusation, so the member may have had no chance to refute.
            case ALIVE -> true;
            case SUSPECT -> mayHaveMissedRefutation(known, now) && !doubts.wasRefused(known.name());
            case DEAD, LEFT -> false;
        };
    }

    /** It may have come during a pause. A node that is only behind would have read it before the verdict. */
    private boolean mayHaveMissedRefutation(Member known, long now) {
        Suspicion suspicion = doubts.suspicion(known.name());
        return node.health().hasJustResumed(now)
                && (suspicion == null || node.health().hasStoodStillAround(suspicion.since()));
    }

    /** Repeats of a held verdict cause no further probe. */
    private void hold(Member known, Message.Dead news, long now, Outbox out) {
        if (doubts.holdVerdict(news, now)) {
            prober.get().probe(known, now, out);
        } else {
            node.counters().count(Counter.NEWS_STALE);
        }
    }

    /** Applies a held verdict, because this node's probe has failed too. */
    void acceptHeld(Member member, Message.Dead verdict, long now, Outbox out) {
        membership.damping.accused(member.name(), node.name(), now);
        apply(member, verdict, member.leaving() ? MemberState.LEFT : MemberState.DEAD, now, out);
    }

    private void apply(Member known, Message.Dead news, MemberState next, long now, Outbox out) {
        doubts.forget(news.node());
        membership.restarts().over(news.node());
        if (next == MemberState.DEAD && known.claimed().live()) {
            membership.damping.accused(news.node(), news.accuser(), now);
            membership.damping.givenUp(news.node(), now);
        }
        rumors.spread(news);
        if (membership.successor(known, now) != null) {
            rumors.spreadVacancy(news);
        }
        membership.declare(known, next, news.incarnation(), news.accuser(), now, out);
        membership.passOnName(news.node(), now, out);
    }
}
