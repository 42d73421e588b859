package dev.hearsay.node.presence;

import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides when this member cannot tell whether failed members run: when it has just lost at least half of its cluster.
 * They may have died together, or this member may be on the smaller side of a split. On the loop.
 *
 * <p>Verdicts come one by one, so a <i>loss</i> is a series of failures. It goes on while members are suspect, and ends
 * after a quiet margin. Its failed members and the present suspects are compared with the cluster's size at the first
 * failure, which a join or a goodbye on this side therefore does not change. A failed member counts until it returns, is
 * removed or is replaced. The {@link Doubt} lasts for one more margin, because members return one by one too.
 *
 * <p>Two other rules ask different questions. The condition {@code cut_off} means that nobody answers, and stops exports,
 * which the survivors of a real loss need. The cache counts the heartbeats of its own group, against its staleness bound.
 */
final class Isolation {
    /** In protocol periods. Membership needs eight to notice that it is alone. */
    private static final int MARGIN_PERIODS = 10;

    private final NodeLoop loop;
    private final long marginNanos;
    private final Predicate<String> isMissing;
    private final Runnable onChange;

    /** The member list bounds both sets. */
    private final Set<String> suspects = new TreeSet<>();

    /** The failed members of the present loss. */
    private final Set<String> failed = new TreeSet<>();

    private int formerSize;
    private long lastLossAt;
    private boolean nobodyAnswers;
    private boolean outnumbered;
    private volatile Doubt doubt = Doubt.NONE;
    private Runnable cancelEnd = () -> {};

    /** @param isMissing whether the cluster has not regained its size since that member failed */
    Isolation(NodeLoop loop, long periodNanos, Predicate<String> isMissing, Runnable onChange) {
        this.loop = loop;
        this.marginNanos = MARGIN_PERIODS * periodNanos;
        this.isMissing = isMissing;
        this.onChange = onChange;
    }

    Doubt doubt() {
        return doubt;
    }

    void onEvents(List<Event> events) {
        if (!outnumbered && suspects.isEmpty() && loop.nanoTime() - lastLossAt > marginNanos) {
            failed.clear();
        }
        boolean begins = failed.isEmpty();
        boolean changed = false;
        for (Event event : events) {
            if (event instanceof Event.ReachChanged reach) {
                nobodyAnswers = reach.reach() == Reach.ALONE;
                changed = true;
            } else if (event instanceof Event.MemberEvent change) {
                onMember(change);
                changed = true;
            }
        }
        if (changed && (outnumbered || nobodyAnswers || !failed.isEmpty())) {
            int live = loop.snapshot().live();
            formerSize = begins ? live + failed.size() : formerSize;
            failed.removeIf(isMissing.negate());
            review(live);
        }
    }

    private void onMember(Event.MemberEvent event) {
        Member member = event.member();
        boolean wasSuspect = suspects.remove(member.name());
        if (event instanceof Event.MemberReaped || member.state() == MemberState.LEFT) {
            // A silent member that is given up, by force-leave or in its own leave, was on neither side.
            formerSize -= failed.remove(member.name()) || wasSuspect ? 1 : 0;
        } else if (member.state() == MemberState.SUSPECT) {
            suspects.add(member.name());
        } else if (member.claimed().live()) {
            failed.remove(member.name());
        } else if (event instanceof Event.MemberFailed) {
            failed.add(member.name());
            lastLossAt = loop.nanoTime();
        }
    }

    private void review(int live) {
        int unanswering = nobodyAnswers ? live - 1 : suspects.size();
        int lost = failed.size() + unanswering;
        boolean alone = unanswering >= live - 1;
        if (lost > 0 && 2 * lost >= formerSize) {
            outnumbered = true;
            cancelEnd.run();
            set(new Doubt(doubt.members().plusAll(failed), alone, doubt.fromSeveral() || lost > 1));
        } else if (outnumbered) {
            outnumbered = false;
            set(new Doubt(doubt.members(), false, doubt.fromSeveral()));
            cancelEnd = loop.schedule(() -> set(Doubt.NONE), marginNanos);
        }
        // A member that is alone reports cut_off instead.
        if (outnumbered && !alone) {
            loop.conditions()
                    .raise(
                            ConditionKind.SPLIT_SUSPECTED,
                            "it has lost " + lost + " of " + formerSize + " members at once, and cannot tell a split"
                                    + " from their failure. Look-ups that would be empty get their last known instances",
                            "check the network and the firewalls between both groups. If those members are gone for"
                                    + " good, force-leave them");
        } else {
            loop.conditions().clear(ConditionKind.SPLIT_SUSPECTED);
        }
    }

    private void set(Doubt next) {
        if (!next.equals(doubt)) {
            doubt = next;
            onChange.run();
        }
    }
}
