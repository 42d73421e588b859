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
public record Doubt(
        TreePSet<String> members, TreePMap<String, ClusterMember> unlisted, boolean alone, boolean fromSeveral) {
    /** The member trusts its list. */
    public static final Doubt NONE = new Doubt(TreePSet.empty(), TreePMap.empty(), false, false);

    /** Covers a collection, the migration of a virtual machine, and a switch's reboot. A guess. */
    private static final long LONGEST_PAUSE_NANOS = 300_000_000_000L;

    /**
     * Returns whether a silent member is worth the wait of a stopping one. Its silence may be a pause, or a cut that has
     * taken several members at once, whose length says nothing about them.
     */
    public boolean mayReturnSoon(String member, long silentNanos) {
        return silentNanos < LONGEST_PAUSE_NANOS || (fromSeveral && members.contains(member));
    }
}
