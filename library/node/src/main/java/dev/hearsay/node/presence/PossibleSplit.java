package dev.hearsay.node.presence;

import dev.hearsay.api.ClusterMember;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * What a member cannot tell, because its cluster has lost at least half of its members at once. They may have died
 * together, or run beyond a split. {@link Absences} has the rule. Immutable.
 *
 * <p>Two similar rules stay apart. The condition {@code cut_off} stops exports, so it must not hold for the survivors of a
 * real loss. The cache has to stop serving within its staleness bound, which ends before any member is declared failed.
 *
 * @param members the failed members that may be running. One that is back stays here until the doubt ends
 * @param unlisted those of them that failed before this member joined, as older members have described them
 * @param alone whether no other member answers at present
 * @param fromSeveral whether the cluster had more than two members. Between two, a crash is as likely as a cut
 */
public record PossibleSplit(
        TreePSet<String> members, TreePMap<String, ClusterMember> unlisted, boolean alone, boolean fromSeveral) {
    /** The member trusts its list. */
    public static final PossibleSplit NONE = new PossibleSplit(TreePSet.empty(), TreePMap.empty(), false, false);
}
