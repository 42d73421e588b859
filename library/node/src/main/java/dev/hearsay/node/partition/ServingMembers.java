package dev.hearsay.node.partition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import java.util.List;

/** The selection of {@link dev.hearsay.api.partition.Partitions.Builder#amongServing}. */
final class ServingMembers {
    private ServingMembers() {}

    /** @param selected the members that the other selections have left */
    static List<ClusterMember> of(List<ClusterMember> selected, PartitionSettings settings) {
        List<ClusterMember> serving =
                selected.stream().filter(ClusterMember::serving).toList();
        // Tags and weights select too. One partition is the cheapest way to ask who is left.
        return PartitionMap.of(serving, settings.withCount(1)).members().isEmpty() ? selected : serving;
    }
}
