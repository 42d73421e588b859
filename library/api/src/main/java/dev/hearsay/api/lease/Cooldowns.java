package dev.hearsay.api.lease;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import dev.hearsay.api.internal.CooldownStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Remembers that a job has run, beyond the process that ran it. A lease prevents overlap, and a cooldown prevents
 * repetition: take the lease or claim, ask {@link #isActive}, {@link #start} the cooldown, and then work.
 *
 * <p>A cooldown is an entry with a time to live in the shared map {@value #MAP}. It is written to a majority of
 * the voters that share state, and read from a majority, so it outlives a holder that crashes or is cut off. Without
 * such voters, the first three live members by name all take their place, and each side of a network partition has its
 * own.
 *
 * <p>Any thread may call any method, and none blocks.
 */
public final class Cooldowns {
    /** The shared map from a job's name to the member that ran it. A lease group appends a dot and its name. */
    public static final String MAP = "hearsay.cooldowns";

    private final CooldownStore store;

    /** Implements {@link Cluster#cooldowns}, which programs call. */
    public Cooldowns(Cluster cluster) {
        this.store = requireNonNull(cluster, "cluster is null").feature(CooldownStore.class);
    }

    /**
     * Completes with whether the name has a cooldown. Before it says no, the member asks the voters, which takes a round
     * trip. Fails with {@link LeaseException} if too few of them are live, or have answered within 30 s.
     */
    public CompletableFuture<Boolean> isActive(String name) {
        return store.isActive(requireNonNull(name, "name is null"));
    }

    /**
     * Starts a cooldown in place of any earlier one, and completes when a majority of the voters has it. A time below a
     * millisecond only ends the earlier one. Fails as {@link #isActive} or a write to {@link State} does. The job should
     * then not run. Nothing is written unless a majority has answered first. A new cooldown is taken back if this member's
     * store refuses it, or the future is cancelled by then. After a later failure it may have been applied.
     */
    public CompletableFuture<Void> start(String name, Duration time) {
        return store.start(requireNonNull(name, "name is null"), requireNonNull(time, "time is null"));
    }
}
