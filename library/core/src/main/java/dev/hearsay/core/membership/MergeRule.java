package dev.hearsay.core.membership;

import dev.hearsay.core.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a push/pull asks about the clusters that its two sides come from. The defaults merge with anybody, as Serf does.
 * The lab runs only those, so its script does not contain {@link OwnLineage}.
 */
public interface MergeRule {
    MergeRule ANY_CLUSTER = new MergeRule() {};

    /**
     * Why two members do not merge, and what ends that.
     *
     * @param isFinal false if a seed may yet show that both belong to one cluster
     */
    record Refusal(String reason, boolean isFinal) {}

    default boolean hasSeeds() {
        return false;
    }

    /** Returns whether this node's seeds have changed, and have not led to the cluster of its state file. */
    default boolean hasMoved() {
        return false;
    }

    /** Returns the bytes for a push/pull; none without a lineage. */
    default Bytes encode(Call call) {
        return Bytes.EMPTY;
    }

    /** Returns whether an exchange must carry the lineage even if the digests agree, and counts it. */
    default boolean takeNews() {
        return false;
    }

    /**
     * Returns why this node does not merge with these members; null if it does.
     *
     * @param call why this node has called them; null if they have called
     */
    default @Nullable Refusal refuse(List<MemberClaim> claims, Bytes encoded, @Nullable Call call) {
        return null;
    }

    /** Merges the lineage that came with these members. */
    default void merge(List<MemberClaim> claims, Bytes encoded, long now) {}
}
