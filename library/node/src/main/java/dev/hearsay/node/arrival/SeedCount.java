package dev.hearsay.node.arrival;

import static dev.hearsay.node.runtime.SeedAnswer.PORT_CLOSED;

import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * How many hosts the seeds stand for, and how many of those have answered. A member that is a seed counts itself once. A
 * name without an address counts as one absent host.
 *
 * @param broken the hosts that refuse connections, of the seeds for which that counts
 * @param silent the addresses of the hosts that neither answer nor refuse
 * @param missing the hosts that have not answered
 * @param hasSelf whether this member is one of the hosts
 * @param hasUnknownName whether a seed has no address
 * @param onLoopback whether there are seeds, and all have only loopback addresses
 */
record SeedCount(
        int answered,
        int broken,
        int hosts,
        List<String> silent,
        List<String> missing,
        boolean hasSelf,
        boolean hasUnknownName,
        boolean onLoopback) {
    /** @param refusalsCount whether a seed's closed ports count like answers */
    static SeedCount of(List<SeedOutcome> outcomes, Predicate<String> refusalsCount) {
        Map<String, List<SeedOutcome>> addressesOf = new LinkedHashMap<>();
        for (SeedOutcome each : outcomes) {
            addressesOf
                    .computeIfAbsent(each.result().seed(), _ -> new ArrayList<>())
                    .add(each);
        }
        // Names with several addresses come first, so that a seed which repeats one of them adds no host.
        List<List<SeedOutcome>> bySeed = addressesOf.values().stream()
                .sorted(Comparator.comparingInt(addresses -> -addresses.size()))
                .toList();
        Set<String> seen = new HashSet<>();
        boolean hasSelf = false;
        int answered = 0;
        int known = 0;
        int hosts = 0;
        List<String> silent = new ArrayList<>();
        for (List<SeedOutcome> seed : bySeed) {
            List<SeedOutcome> fresh = withoutAliases(seed, hasSelf).stream()
                    .filter(each -> seen.add(each.key()))
                    .toList();
            hasSelf |= SeedOutcome.has(fresh, SeedAnswer.SELF);
            boolean closedCounts = refusalsCount.test(seed.getFirst().result().seed());
            hosts += countHosts(fresh, _ -> true);
            answered += countHosts(fresh, SeedOutcome::hasAnswered);
            known += countHosts(fresh, each -> each.hasAnswered() || (closedCounts && each.kind() == PORT_CLOSED));
            // A family of addresses may be silent as a whole, if the other family accounts for every host.
            if (countHosts(fresh, each -> !isSilent(each)) < countHosts(fresh, _ -> true)) {
                fresh.stream().filter(SeedCount::isSilent).forEach(each -> silent.add(each.key()));
            }
        }
        return new SeedCount(
                answered,
                known - answered,
                hosts,
                silent,
                outcomes.stream()
                        .filter(each -> !each.hasAnswered())
                        .map(SeedOutcome::label)
                        .distinct()
                        .toList(),
                hasSelf,
                outcomes.stream().anyMatch(each -> each.result().address().isEmpty()),
                !outcomes.isEmpty() && outcomes.stream().allMatch(SeedOutcome::isOnLoopback));
    }

    boolean isMajority() {
        return 2 * answered > hosts;
    }

    /**
     * Returns whether the majority holds although so many other members lack their own. Any answer may rest on such a member,
     * through a chain of seeds. So each takes one answer away, and all of them from a member that is no seed.
     */
    boolean isMajorityDespite(int lacking) {
        return lacking == 0 ? isMajority() : hasSelf && 2 * Math.max(1, answered - lacking) > hosts;
    }

    /** A silent host may be cut off with the data, so broken hosts do not outvote it. */
    boolean isMajorityWithBroken() {
        return silent.isEmpty() && 2 * (answered + broken) > hosts;
    }

    /**
     * Leaves one address of this member in each family, or none if another seed has counted the member. A loopback
     * address beside others, as Debian gives to a host's own name, is no further host either.
     */
    private static List<SeedOutcome> withoutAliases(List<SeedOutcome> seed, boolean hasSelf) {
        boolean onLoopback = seed.stream().allMatch(SeedOutcome::isOnLoopback);
        Set<Boolean> families = new HashSet<>();
        return seed.stream()
                .filter(each -> onLoopback || !each.isOnLoopback() || each.hasAnswered())
                .filter(each -> each.kind() != SeedAnswer.SELF || (!hasSelf && families.add(isIpv6(each))))
                .toList();
    }

    /** A dual-stack host has an address in both families, so the larger family of a name counts. */
    private static int countHosts(List<SeedOutcome> seed, Predicate<SeedOutcome> which) {
        List<SeedOutcome> addresses = seed.stream().filter(which).toList();
        int ipv6 = (int) addresses.stream().filter(SeedCount::isIpv6).count();
        return Math.max(ipv6, addresses.size() - ipv6);
    }

    private static boolean isIpv6(SeedOutcome seed) {
        return seed.result().address().startsWith("[");
    }

    private static boolean isSilent(SeedOutcome seed) {
        return seed.kind().unanswered()
                && seed.kind() != PORT_CLOSED
                && !seed.result().address().isEmpty();
    }
}
