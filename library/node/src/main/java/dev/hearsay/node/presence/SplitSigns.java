package dev.hearsay.node.presence;

import dev.hearsay.core.membership.Member;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads the seeds for signs that a failed member runs beyond a split, where new members would only look like replacements. */
record SplitSigns(List<SeedOutcome> seeds, List<Member> members) {
    /** Returns whether the seeds may lead to the failed member, or to one that has started beside it since. */
    boolean concern(Absence absence) {
        // A newcomer does not list members that have left either, so an unknown seed says nothing against its elders.
        if (absence.sign() == Absence.Sign.REPLACED) {
            return isSeed(absence);
        }
        return isSeed(absence) || SeedOutcome.has(seeds, SeedAnswer.LOOKUP_FAILED) || hasUnknownSilentSeed();
    }

    /** Returns whether the seeds list a failed member's address, and no other member has taken that address. */
    private boolean isSeed(Absence absence) {
        String text = absence.address().toString();
        return seeds.stream().anyMatch(seed -> seed.result().address().equals(text))
                && members.stream()
                        .noneMatch(other -> other.address().equals(absence.address())
                                && (other.claimed().live() || other.since() - absence.since() > 0));
    }

    private boolean hasUnknownSilentSeed() {
        Set<String> silent = new TreeSet<>();
        for (SeedOutcome seed : seeds) {
            if (seed.kind().unanswered() && !seed.result().address().isEmpty()) {
                silent.add(seed.result().address());
            }
        }
        if (!silent.isEmpty()) {
            members.forEach(member -> silent.remove(member.address().toString()));
        }
        return !silent.isEmpty();
    }
}
