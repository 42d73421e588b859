package dev.hearsay.node.presence;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Publishes the {@link Doubt} and its condition. A doubt lasts for one more margin, because members return one by one. On the loop. */
final class Doubts {
    private final NodeLoop loop;
    private final Absences absences;
    private final Absentees absentees;
    private final long marginNanos;
    private final Runnable onChange;
    private volatile Doubt present = Doubt.NONE;
    private @Nullable Runnable cancelReview;
    private boolean holds;
    private boolean nobodyAnswers;

    Doubts(NodeLoop loop, Absences absences, Absentees absentees, long marginNanos, Runnable onChange) {
        this.loop = loop;
        this.absences = absences;
        this.absentees = absentees;
        this.marginNanos = marginNanos;
        this.onChange = onChange;
    }

    /** Any thread. */
    Doubt present() {
        return present;
    }

    void onReach(boolean alone) {
        nobodyAnswers = alone;
    }

    void review() {
        Map<String, Integer> doubted = absences.inDoubt(nobodyAnswers, loop.nanoTime());
        List<String> suspects = absences.suspects();
        suspects.forEach(doubted::remove);
        if (doubted.isEmpty() && !holds) {
            return;
        }
        holds = !doubted.isEmpty();
        TreePSet<String> members = present.members().plusAll(doubted.keySet());
        TreePMap<String, ClusterMember> unlisted = TreePMap.empty();
        for (String name : members) {
            Absentee told = absentees.unlisted(name);
            unlisted = told == null ? unlisted : unlisted.plus(name, told.toMember());
        }
        boolean alone =
                holds && (nobodyAnswers || suspects.size() >= loop.snapshot().live() - 1);
        boolean several = present.fromSeveral() || doubted.values().stream().anyMatch(size -> size > 2);
        set(new Doubt(members, unlisted, alone, several));
        if (cancelReview != null) {
            cancelReview.run();
        }
        cancelReview = loop.schedule(this::onMargin, marginNanos);
        // A member that is alone reports cut_off instead.
        if (holds && !alone) {
            loop.conditions()
                    .raise(
                            ConditionKind.SPLIT_SUSPECTED,
                            "its cluster has lost at least half of its members at once, and it cannot tell a split from"
                                    + " their failure. Look-ups that would be empty get their last known instances",
                            "check the network and the firewalls between both groups. If those members are gone for"
                                    + " good, force-leave them");
        } else {
            loop.conditions().clear(ConditionKind.SPLIT_SUSPECTED);
        }
    }

    private void onMargin() {
        if (holds) {
            absentees.forgetOutdated();
            review();
        } else {
            set(Doubt.NONE);
        }
    }

    private void set(Doubt next) {
        if (!next.equals(present)) {
            present = next;
            onChange.run();
        }
    }
}
