package dev.hearsay.node.state.confirm;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.Fnv;
import dev.hearsay.node.runtime.Locality;
import dev.hearsay.wire.Capability;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The members that can be asked to confirm entries, derived from one version of the member list. Immutable.
 *
 * <p>This is not the question of {@code Presence}, which adds this member's own dials. Members compare their
 * {@link #digest}s, so each must derive the same names from the same list.
 */
public final class Confirmers {
    private final List<ClusterMember> source;

    /** The live members that share state, this one included, by name. */
    public final Set<String> live = new LinkedHashSet<>();

    /** The same without those that have stopped for a restart, and with flapping members, which still serve readers. */
    final Set<String> running = new LinkedHashSet<>();

    /** The running members other than this one. The best place for a copy comes first. */
    final Set<String> others = new LinkedHashSet<>();

    /** A hash of the running members' names; never 0. */
    final long digest;

    /** @param members ordered by name */
    Confirmers(ClusterMember self, List<ClusterMember> members) {
        source = members;
        long hash = Fnv.START;
        for (ClusterMember member : members) {
            if (member.status().live() && sharesState(member)) {
                live.add(member.name());
            }
            if ((member.status().live() || member.damped()) && sharesState(member) && !member.restarting()) {
                running.add(member.name());
                hash = Fnv.octet(Fnv.text(hash, member.name()), 0);
            }
        }
        digest = hash | 1;
        Locality here = Locality.of(self.tags());
        members.stream()
                .filter(member ->
                        running.contains(member.name()) && !member.name().equals(self.name()))
                .sorted(Comparator.comparing((ClusterMember member) -> member.status() != ClusterMember.Status.ALIVE)
                        .thenComparingInt(member -> rank(here, Locality.of(member.tags())))
                        // Each writer begins with its successor, which spreads the load.
                        .thenComparing(member -> member.name().compareTo(self.name()) < 0))
                .forEach(member -> others.add(member.name()));
    }

    /** Another zone of the region comes first, then another region, and then the same or an unknown zone. */
    private static int rank(Locality here, Locality there) {
        int distance = there.isKnown() ? here.distance(there) : 0;
        return distance == 0 ? Integer.MAX_VALUE : distance;
    }

    public static boolean sharesState(ClusterMember member) {
        return member.capabilities().contains(Capability.STATE);
    }

    @SuppressWarnings("ReferenceEquality") // Each version of the member list is one object.
    boolean isFrom(List<ClusterMember> members) {
        return source == members;
    }

    boolean canAsk(String name) {
        return live.contains(name) || running.contains(name);
    }

    /** Returns whether all these members are running. */
    boolean accountsFor(List<String> names) {
        return running.containsAll(names);
    }
}
