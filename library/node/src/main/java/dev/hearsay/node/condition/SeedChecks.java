package dev.hearsay.node.condition;

import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.PublishedView;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tells the doctor if a member would not find its cluster after a restart. */
final class SeedChecks {
    private SeedChecks() {}

    static void examine(List<SeedOutcome> outcomes, PublishedView view, Checkup checkup) {
        Set<String> live = new TreeSet<>();
        view.members()
                .subList(0, view.live())
                .forEach(member -> live.add(member.address().toString()));
        List<SeedOutcome> others =
                outcomes.stream().filter(seed -> seed.kind() != SeedAnswer.SELF).toList();
        // A load balancer has no member's address, and a member may have started since its address was tried.
        boolean anyWorks = others.stream()
                .anyMatch(seed -> seed.kind() == SeedAnswer.JOINED
                        || live.contains(seed.result().address()));
        if (view.live() > 1 && !others.isEmpty() && !anyWorks) {
            checkup.note(
                    "seeds_gone",
                    "none of its seeds "
                            + others.stream()
                                    .map(seed -> seed.result().seed())
                                    .distinct()
                                    .toList()
                            + " leads to a live member, so it may not find the cluster after a restart",
                    "list several running members as seeds, or a DNS name that resolves to them");
        }
    }
}
