package dev.hearsay.api.partition;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * The difference between two maps. Its lists of partitions are ordered and immutable.
 *
 * @param before the earlier map
 * @param after the later map, with the same number of partitions
 */
public record PartitionChange(PartitionMap before, PartitionMap after) {
    /** Throws {@link IllegalArgumentException} if the numbers of partitions differ. */
    public PartitionChange {
        if (requireNonNull(before, "before is null").count()
                != requireNonNull(after, "after is null").count()) {
            throw new IllegalArgumentException("the maps have " + before.count() + " and " + after.count()
                    + " partitions: must have the same count");
        }
    }

    /** Returns the partitions that have another owner. */
    public List<Integer> moved() {
        return after.members().isEmpty()
                ? changed()
                : after.partitions(
                        partition -> !before.owns(after.ownersOf(partition).get(0), partition));
    }

    /** Returns the partitions whose lists of replicas differ. */
    public List<Integer> changed() {
        return after.partitions(partition -> !before.ownersOf(partition).equals(after.ownersOf(partition)));
    }

    /** Returns the partitions that the member owns only afterwards. */
    public List<Integer> gainedBy(String member) {
        return after.partitions(partition -> after.owns(member, partition) && !before.owns(member, partition));
    }

    /** Returns the partitions that the member owned only before. */
    public List<Integer> lostBy(String member) {
        return after.partitions(partition -> before.owns(member, partition) && !after.owns(member, partition));
    }
}
