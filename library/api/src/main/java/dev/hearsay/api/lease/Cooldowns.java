package dev.hearsay.api.lease;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Remembers that a job has run, beyond the process that ran it. A lease prevents overlap, and a cooldown prevents
 * repetition: take the lease or claim, ask {@link #isActive}, {@link #start} the cooldown, and then work. Keep the lease
 * for a few seconds at least, so that the cooldown has spread before another member asks.
 *
 * <p>A cooldown is an entry with a time to live in the shared map {@value #MAP}. It lasts while any member or state store
 * has it. A holder that is cut off before the entry has spread cannot prevent a second run.
 *
 * <p>Any thread may call any method, and none blocks.
 */
public final class Cooldowns {
    /** The shared map from a job's name to the member that ran it. A lease group appends a dot and its name. */
    public static final String MAP = "hearsay.cooldowns";

    /** How many members stand in for the voters where there are none. */
    private static final int SOURCES = 3;

    private final Cluster cluster;
    private final State.SharedMap<String> entries;

    private Cooldowns(Cluster cluster) {
        this.cluster = cluster;
        String group = Leases.of(cluster).group();
        this.entries = cluster.state().map(group.isEmpty() ? MAP : MAP + "." + group, Codec.TEXT);
    }

    /** Returns the cooldowns as a node sees them. */
    public static Cooldowns of(Cluster cluster) {
        return new Cooldowns(requireNonNull(cluster, "cluster is null"));
    }

    /**
     * Completes with whether the name has a cooldown. Before it says no, the node catches up with a majority of the voters
     * that share state, or of three live members if there are no such voters. It waits for a silent member until that
     * counts as failed. Fails with {@link LeaseException} if it cannot catch up with enough of them.
     */
    public CompletableFuture<Boolean> isActive(String name) {
        return entries.get(requireNonNull(name, "name is null")) != null
                ? CompletableFuture.completedFuture(true)
                : catchUp(name).thenApply(done -> entries.get(name) != null);
    }

    /**
     * Starts a cooldown in place of any earlier one. A time below a millisecond only ends the earlier one. Fails as a write
     * to {@link State} does. The job should then not run, so a new cooldown is taken back, as it is when the future is
     * cancelled.
     */
    public CompletableFuture<Void> start(String name, Duration time) {
        if (requireNonNull(time, "time is null").compareTo(Duration.ofMillis(1)) < 0) {
            return entries.remove(name).thenAccept(removed -> {});
        }
        boolean isNew = entries.get(name) == null;
        CompletableFuture<Void> written = entries.put(name, cluster.self().name(), time);
        var unused = written.whenComplete((done, failure) -> {
            // A write that the disk has refused still spreads.
            if (failure != null && isNew) {
                var unusedRemoval = entries.remove(name);
            }
        });
        return written;
    }

    private CompletableFuture<Void> catchUp(String name) {
        if (!cluster.state().config().enabled()) {
            return CompletableFuture.failedFuture(unknown(name, "this member's shared state is switched off"));
        }
        List<String> sources = sources();
        int majority = sources.size() / 2 + 1;
        CompletableFuture<Void> enough = new CompletableFuture<>();
        AtomicInteger succeeded = new AtomicInteger();
        AtomicInteger failed = new AtomicInteger();
        for (String source : sources) {
            CompletableFuture<Void> compared = source.equals(cluster.self().name())
                    ? CompletableFuture.completedFuture(null)
                    : cluster.state().caughtUp(source);
            var unused = compared.whenComplete((done, failure) -> {
                if (failure == null && succeeded.incrementAndGet() == majority) {
                    enough.complete(null);
                } else if (failure != null && sources.size() - failed.incrementAndGet() < majority) {
                    enough.completeExceptionally(unknown(
                            name,
                            "it needs the state of " + majority + " of " + sources + " (" + failure.getMessage()
                                    + ")"));
                }
            });
        }
        return sources.isEmpty() ? CompletableFuture.failedFuture(unknown(name, "no member is live")) : enough;
    }

    private List<String> sources() {
        List<String> voters = Leases.of(cluster).voters().stream()
                .filter(voter ->
                        cluster.member(voter).map(Cooldowns::sharesState).orElse(true))
                .toList();
        return !voters.isEmpty()
                ? voters
                : cluster.members().stream()
                        .filter(member -> member.status().live() && sharesState(member))
                        .map(ClusterMember::name)
                        .limit(SOURCES)
                        .toList();
    }

    private static boolean sharesState(ClusterMember member) {
        return member.capabilities().contains(Capability.STATE);
    }

    private static LeaseException unknown(String name, String reason) {
        return new LeaseException("cannot tell whether '" + name + "' has a cooldown: " + reason);
    }
}
