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
     * Completes with whether the name has a cooldown. Before it says no, the node catches up with a majority of the live
     * voters, or of three members if there are no voters. It waits for a silent member until that counts as failed.
     */
    public CompletableFuture<Boolean> isActive(String name) {
        return entries.get(requireNonNull(name, "name is null")) != null
                ? CompletableFuture.completedFuture(true)
                : catchUp().thenApply(done -> entries.get(name) != null);
    }

    /**
     * Starts a cooldown in place of any earlier one. A time below a millisecond only ends the earlier one. Fails as a write
     * to {@link State} does.
     */
    public CompletableFuture<Void> start(String name, Duration time) {
        return requireNonNull(time, "time is null").compareTo(Duration.ofMillis(1)) < 0
                ? entries.remove(name).thenAccept(removed -> {})
                : entries.put(name, cluster.self().name(), time);
    }

    private CompletableFuture<Void> catchUp() {
        List<String> voters = Leases.of(cluster).voters();
        List<String> sources = cluster.members().stream()
                .filter(member ->
                        member.status().live() && member.capabilities().contains(Capability.STATE))
                .map(ClusterMember::name)
                .filter(name -> voters.isEmpty() || voters.contains(name))
                .limit(Math.max(SOURCES, voters.size()))
                .toList();
        if (sources.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> enough = new CompletableFuture<>();
        AtomicInteger needed = new AtomicInteger(sources.size() / 2 + 1);
        AtomicInteger open = new AtomicInteger(sources.size());
        for (String source : sources) {
            CompletableFuture<Void> compared = source.equals(cluster.self().name())
                    ? CompletableFuture.completedFuture(null)
                    : cluster.state().caughtUp(source);
            var unused = compared.whenComplete((done, failure) -> {
                if ((failure == null && needed.decrementAndGet() == 0) || open.decrementAndGet() == 0) {
                    enough.complete(null);
                }
            });
        }
        return enough;
    }
}
