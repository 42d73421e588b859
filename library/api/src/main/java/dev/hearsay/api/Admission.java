package dev.hearsay.api;

import java.util.List;
import java.util.Optional;

/**
 * An application's rule for who becomes a member (memberlist's {@code AliveDelegate} and {@code MergeDelegate}). It
 * decides only for the member that it is given to. To keep a process out of a cluster, all members have to refuse it.
 *
 * <p>The member calls it on its event loop, in the middle of its work. An implementation must return at once and must not
 * wait for anything, least of all for this member. Its decision may depend on time: the member asks again whenever a claim
 * is repeated. A refusal does not remove a present member. The refusing member ignores news about it, and if it fails or leaves,
 * it does not come back.
 *
 * <p>An exception counts as a refusal. The member logs it at most once a minute and counts it as
 * {@code hearsay.vetoes_failed}.
 */
public interface Admission {

    /**
     * Returns why the given member is refused, or empty to admit it. The local member asks about others that are new,
     * that come back, or whose tags, metadata or address change. It neither lists a refused member nor tells
     * others about it, and counts it as {@code hearsay.admissions_refused}.
     *
     * @param member as it describes itself
     */
    default Optional<String> refuse(ClusterMember member) {
        return Optional.empty();
    }

    /**
     * Returns why this member does not take part in a join, or empty to take part. Both sides ask before they merge
     * anything: a newcomer about the members of the cluster that it joins, the others about the members that the
     * newcomer knows, itself included. If this member refuses, it merges nothing and counts
     * {@code hearsay.merges_refused}. The join fails with this reason, which a newcomer on the other side hears, too.
     *
     * <p>This is no barrier. If this member is the newcomer, the others have merged by then and gossip to it. To keep
     * them off this member's list, use {@link #refuse}.
     *
     * @param members whom the other side knows, those that have failed or left included, in no particular order;
     *     immutable
     */
    default Optional<String> refuseMerge(List<ClusterMember> members) {
        return Optional.empty();
    }
}
