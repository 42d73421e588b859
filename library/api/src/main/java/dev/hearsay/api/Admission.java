package dev.hearsay.api;

import java.util.List;
import java.util.Optional;

/**
 * An application's rule for who becomes a member (memberlist's {@code AliveDelegate} and {@code MergeDelegate}). It
 * decides for its own node only. To keep a process out of a cluster, all nodes have to refuse it.
 *
 * <p>The node calls it on its event loop, in the middle of its work. An implementation must return at once and must not
 * wait for anything, least of all for this node. Its decision may depend on time: the node asks again whenever a claim
 * is repeated. A refusal does not remove a present member. The node ignores news about it, and if it fails or leaves,
 * it does not come back.
 *
 * <p>An exception counts as a refusal. The node logs it at most once a minute and counts it as
 * {@code hearsay.vetoes_failed}.
 */
public interface Admission {

    /**
     * Returns why this member is refused, or empty to admit it. The node asks about members that are new, that come
     * back, or whose tags, metadata or address change, never about itself. It neither lists a refused member nor tells
     * others about it, and counts it as {@code hearsay.admissions_refused}.
     *
     * @param member as it describes itself
     */
    default Optional<String> refuse(ClusterMember member) {
        return Optional.empty();
    }

    /**
     * Returns why this node does not take part in a join, or empty to take part. Both sides ask before they merge
     * anything: a newcomer about the members of the cluster that it joins, the others about the members that the
     * newcomer knows, itself included. If this node refuses, it merges nothing and counts
     * {@code hearsay.merges_refused}. The join fails with this reason, which a newcomer on the other side hears, too.
     *
     * <p>This is no barrier. If this node is the newcomer, the others have merged by then and gossip to it. To keep
     * them off this node's list, use {@link #refuse}.
     *
     * @param members whom the other side knows, dead ones included, in no particular order; immutable
     */
    default Optional<String> refuseMerge(List<ClusterMember> members) {
        return Optional.empty();
    }
}
