package dev.hearsay.node.state.confirm;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.Fnv;
import dev.hearsay.node.runtime.Locality;
import dev.hearsay.node.runtime.Members;
import dev.hearsay.wire.Capability;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The members that can be asked to confirm entries, derived from one version of the member list. On the loop.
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

    /** A hash of the running members' names; never 0. */
    final long digest;

    private final ClusterMember self;
    private final IntSupplier silentMembers;
    private @Nullable Set<String> farFirst;
    private @Nullable Set<String> regionFirst;

    /**
     * @param members ordered by name
     * @param silentMembers counts the members that miss pings, and are not known to have ended
     */
    Confirmers(ClusterMember self, List<ClusterMember> members, IntSupplier silentMembers) {
        this.self = self;
        this.silentMembers = silentMembers;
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
    }

    /** Returns the other running members: in another zone of the region, then in another region, then the rest. */
    Set<String> others() {
        if (farFirst == null) {
            farFirst = othersByDistance(List.of(1, 2, 0));
        }
        return farFirst;
    }

    /** Like {@link #others}, with other regions last, so that no write waits for them without need. */
    Set<String> othersInRegionFirst() {
        if (regionFirst == null) {
            regionFirst = othersByDistance(List.of(1, 0, 2));
        }
        return regionFirst;
    }

    private Set<String> othersByDistance(List<Integer> order) {
        record Place(String name, boolean suspected, int rank) {}
        Locality here = Locality.of(self.tags());
        return source.stream()
                .filter(member ->
                        running.contains(member.name()) && !member.name().equals(self.name()))
                .map(member -> {
                    Locality there = Locality.of(member.tags());
                    int rank = order.indexOf(there.isKnown() ? here.distance(there) : 0);
                    return new Place(member.name(), member.status() != ClusterMember.Status.ALIVE, rank);
                })
                .sorted(Comparator.comparing(Place::suspected)
                        .thenComparingInt(Place::rank)
                        // Each writer begins with its successor, which spreads the load.
                        .thenComparing(place -> place.name().compareTo(self.name()) < 0))
                .map(Place::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Returns whether this member, which has no {@link #others}, may be cut off from members that could take a copy. The
     * survivor of a pair goes on, or the loss of either machine would stop all writes.
     */
    boolean mayBeCutOff() {
        int silent = silentMembers.getAsInt();
        return silent > 1 || (silent == 1 && live.stream().anyMatch(name -> !name.equals(self.name())));
    }

    /** Returns the voters without those that are known to share no state. */
    public static List<String> sharingState(List<String> voters, Members members) {
        return voters.stream()
                .filter(voter ->
                        members.find(voter).map(Confirmers::sharesState).orElse(true))
                .toList();
    }

    static boolean sharesState(ClusterMember member) {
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
