package dev.hearsay.node.partition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.wire.Capability;
import java.util.Collection;
import java.util.List;

/** The selection of {@link dev.hearsay.api.partition.Partitions.Builder#amongServing}. */
final class ServingMembers {
    private ServingMembers() {}

    /** @param selected those of all members that the other selections have left */
    static List<ClusterMember> of(
            List<ClusterMember> selected, Collection<ClusterMember> all, PartitionSettings settings) {
        List<ClusterMember> serving =
                selected.stream().filter(ClusterMember::serving).toList();
        boolean keepsAll = all.stream().anyMatch(ServingMembers::ignoresServing)
                // Tags and weights select too. One partition is the cheapest way to ask who is left.
                || PartitionMap.of(serving, settings.withCount(1)).members().isEmpty();
        return keepsAll ? selected : serving;
    }

    /** Members of 0.9.0 compute the same map without this selection. Serf's agents compute none. */
    private static boolean ignoresServing(ClusterMember member) {
        return (member.status().live() || member.damped())
                && member.capabilities().contains(Capability.LINKS)
                && !member.capabilities().contains(Capability.SERVING);
    }
}
