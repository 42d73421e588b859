package dev.hearsay.node.presence;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** Publishes the {@link PossibleSplit} and its condition. A doubt lasts for one more margin, because members return one by one. On the loop. */
final class SplitWatch {
    private final NodeLoop loop;
    private final Absences absences;
    private final Absentees absentees;
    private final long marginNanos;
    private final NodePresence presence;
    private volatile PossibleSplit present = PossibleSplit.NONE;
    private @Nullable Runnable cancelReview;
    private boolean holds;
    private boolean nobodyAnswers;

    SplitWatch(NodeLoop loop, Absences absences, Absentees absentees, long marginNanos, NodePresence presence) {
        this.loop = loop;
        this.absences = absences;
        this.absentees = absentees;
        this.marginNanos = marginNanos;
        this.presence = presence;
    }

    /** Any thread. */
    PossibleSplit present() {
        return present;
    }

    void onReach(boolean alone) {
        nobodyAnswers = alone;
    }

    void review() {
        Map<String, Integer> doubted = absences.inDoubt(nobodyAnswers, loop.nanoTime());
        List<String> suspects = absences.names(each -> each.state == Absence.State.SUSPECTED);
        suspects.forEach(doubted::remove);
        doubted.keySet().removeIf(absences::hasEnded);
        if (doubted.isEmpty() && !holds) {
            return;
        }
        holds = !doubted.isEmpty();
        TreePSet<String> members = present.members()
                .minusAll(present.members().stream().filter(absences::hasEnded).toList())
                .plusAll(doubted.keySet());
        TreePMap<String, ClusterMember> unlisted = TreePMap.empty();
        for (String name : members) {
            Absentee told = absences.told(name);
            unlisted = told == null ? unlisted : unlisted.plus(name, told.toMember());
        }
        boolean alone =
                holds && (nobodyAnswers || suspects.size() >= loop.snapshot().live() - 1);
        boolean several = present.fromSeveral() || doubted.values().stream().anyMatch(size -> size > 2);
        set(new PossibleSplit(members, unlisted, alone, several));
        if (cancelReview != null) {
            cancelReview.run();
        }
        cancelReview = loop.schedule(this::onMargin, marginNanos);
        if (holds) {
            loop.command(() -> presence.dialDoubted(marginNanos));
        }
        // A member that is alone reports cut_off instead.
        if (holds && !alone) {
            loop.conditions()
                    .raise(
                            ConditionKind.SPLIT_SUSPECTED,
                            "its cluster has lost at least half of its members at once, and it cannot tell a network"
                                    + " partition from their failure. Lookups that would be empty get their last"
                                    + " known instances",
                            SilentMembers.ifStopped("force-leave it"));
        } else {
            loop.conditions().clear(ConditionKind.SPLIT_SUSPECTED);
        }
    }

    private void onMargin() {
        if (holds) {
            absentees.forgetOutdated();
            review();
        } else {
            set(PossibleSplit.NONE);
        }
    }

    private void set(PossibleSplit next) {
        if (!next.equals(present)) {
            present = next;
            presence.onDoubtChanged();
        }
    }
}
