package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A member's search for others, through seeds and their sources. Any thread may call any method; none blocks. */
public interface Pool {
    /**
     * Returns the pool of a member.
     *
     * @throws UnsupportedOperationException if the cluster is a wrapper that does not forward {@link Cluster#feature}
     * @deprecated use {@link Cluster#pool}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // The annotation would add a dependency.
    static Pool of(Cluster cluster) {
        return requireNonNull(cluster, "cluster is null").feature(Pool.class);
    }

    /**
     * Returns the members that have neither failed nor left, this member included. Immutable.
     *
     * @deprecated use {@link Cluster#liveMembers}
     */
    @Deprecated
    List<ClusterMember> liveMembers();

    /**
     * Completes when this member is {@linkplain Lifecycle ready}: it has caught up with a ready member, or has founded the
     * pool with other newcomers. A member without other seeds is a cluster of one, and waits only for a join that is under way. Use a timeout:
     * the future stays pending while no seed answers, and after a {@link Cluster#join(java.util.Collection) join} that
     * reached nobody, until this member meets another. It fails with {@link IllegalStateException} when the member closes.
     *
     * @deprecated use {@link Cluster#ready}, which also completes for a first member whose seeds are down, and also
     *     waits until a voter may vote
     */
    @Deprecated
    CompletableFuture<Void> joined();

    /**
     * Replaces the search as {@link Cluster#seeds} does, and also asks these sources in each round. A member that is alone
     * acquires no partition and no claim until each source has answered once.
     *
     * @throws IllegalArgumentException if a seed is malformed, or a source {@linkplain SeedSource#requiresEncryption
     *     requires encryption} and the member has none
     */
    void seeds(Seeds seeds, List<? extends SeedSource> sources);

    /**
     * Finds out whether a failed member's process has ended, by dialing its last address. Completes with true if its machine
     * refuses the connection, or if the member is unlisted and has left. Anything else proves nothing, and gives false
     * after 2 s: the member may be paused or cut off.
     * It fails with {@link IllegalStateException} when the member closes.
     */
    default CompletableFuture<Boolean> isGone(String member) {
        return CompletableFuture.completedFuture(false);
    }

    /** Returns whether this member still waits for the first answer of a seed source, or is trying the seeds in it. */
    boolean awaitsSeedSource();
}
