package dev.hearsay.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Finds seeds where members have neither fixed addresses nor a name in DNS. A source is a hint, unless it is
 * {@linkplain #isComplete complete}. Its {@code toString()} names it in warnings, and must hold no secret.
 *
 * <p>A member calls a source in each round of its {@linkplain Pool#seeds search}, one call at a time, on a thread that may
 * block. It interrupts a call after 10 s. After a failure it keeps the last answer, and has the condition
 * {@code seed_source_failing}.
 */
@FunctionalInterface
public interface SeedSource {
    /**
     * Returns at most 1,024 seeds, best first, in the forms of {@link Cluster#join(java.util.Collection)}. A source that
     * announces members must do so before it reads. Of two members that start together, one then finds the other.
     *
     * @param self this member, whose address may change between calls
     * @throws Exception if the seeds are unknown. An empty list means that this member may begin the cluster
     */
    List<String> seeds(ClusterMember self) throws Exception;

    /**
     * Takes the announcement back, because the member has left or uses other sources.
     *
     * @throws Exception if that fails, which the member logs
     */
    default void withdraw(ClusterMember self) throws Exception {}

    /**
     * Returns how long {@link #withdraw} may take before it is interrupted: a second by default. A leave waits that long,
     * as far as its own timeout allows. It runs on the member's own thread, and must neither block nor throw.
     */
    default Duration withdrawalTimeout() {
        return Duration.ofSeconds(1);
    }

    /**
     * Returns whether the last answer has the IP address of every process that the platform runs for this application,
     * even of one that is unhealthy or cut off. A failed member that such answers have had, and then omit for a minute,
     * is confirmed dead: a shutdown no longer waits for it. Only answers that have the asking member count, and a name
     * in one fails the call. Return false if the list follows health checks, heartbeats or the members' own
     * registrations. The member calls it right after {@link #seeds}, on the same thread.
     */
    default boolean isComplete() {
        return false;
    }

    /** Returns whether a member without encryption must refuse this source, because it may name another environment's members. */
    default boolean requiresEncryption() {
        return false;
    }

    /**
     * Returns whether a seed of the last answer may belong to another cluster. Its refusal then does not keep this
     * member from becoming {@linkplain Lifecycle ready}. It runs on the member's own thread, and must neither block nor
     * throw.
     */
    default boolean mayBeForeign(String seed) {
        return requiresEncryption();
    }

    /**
     * Returns the seeds that other members have announced again between the last two calls, each with that member's name.
     * It has this member's own address if another one has announced it. Such members are alive, so this member reports
     * {@code pool_split} sooner if they do not join. The member calls it right after {@link #seeds}, on the same thread.
     */
    default Map<String, String> renewals() {
        return Map.of();
    }
}
