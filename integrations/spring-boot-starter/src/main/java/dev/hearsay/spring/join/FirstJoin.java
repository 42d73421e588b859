package dev.hearsay.spring.join;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Pool;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins through the seeds, and tells when an empty answer of the catalog means "none" instead of "not yet". Thread-safe. */
public final class FirstJoin {
    private static final Logger log = LoggerFactory.getLogger(FirstJoin.class);

    /** Gives a seed that refuses once several more chances within the default timeout. */
    private static final Duration RETRY = Duration.ofSeconds(2);

    /** How many members are asked while none with a service is known. Some may be as new as this one. */
    private static final int MAX_SOURCES = 8;

    private final Cluster cluster;
    private final List<String> seeds;
    private final Supplier<List<SeedSource>> findSeedSources;
    private final Duration timeout;
    private final CompletableFuture<Void> waited = new CompletableFuture<>();
    private volatile List<SeedSource> seedSources = List.of();
    private volatile boolean complete;
    private volatile long progressNanos;
    private boolean begun;

    /** Prepares a join that waits at most the timeout for each sign of progress. */
    public FirstJoin(
            Cluster cluster, List<String> seeds, Supplier<List<SeedSource>> findSeedSources, Duration timeout) {
        this.cluster = cluster;
        this.seeds = List.copyOf(seeds);
        this.findSeedSources = findSeedSources;
        this.timeout = timeout;
    }

    /**
     * Asks the seeds, unless an earlier call has. Completes when the catalog is here or the timeout has passed, and never
     * fails. Cancelling the result has no effect.
     *
     * @throws IllegalArgumentException if a seed is malformed
     */
    public CompletableFuture<Void> begin() {
        if (!waited.isDone()) {
            beginOnce(findSeedSources.get());
        }
        return waited.copy();
    }

    /**
     * Call it before answering "none".
     *
     * @throws IllegalStateException if other members have a catalog that has not arrived, or no seed source has said
     *     whether there are any
     */
    public void requireCatalog() {
        if (!complete && awaitsSeedSource()) {
            throw new IllegalStateException("Hearsay is still looking for members in " + seedSources + ". Try again");
        }
        if (!complete && !sources().isEmpty()) {
            throw new IllegalStateException(
                    "Hearsay has joined the cluster, but the catalog has not arrived yet. Try again");
        }
    }

    private synchronized void beginOnce(List<SeedSource> found) {
        if (begun) {
            return;
        }
        if (seeds.isEmpty() && found.isEmpty()) {
            complete = true;
            waited.complete(null);
            return;
        }
        seedSources = found;
        Seeds search = new Seeds(seeds, RETRY, false, this::onAsked);
        if (found.isEmpty()) {
            cluster.seeds(search);
        } else {
            Pool.of(cluster).seeds(search, found);
        }
        begun = true;
        progressNanos = System.nanoTime();
        Cluster.Subscription progress = cluster.state().watch(new StateListener() {
            @Override
            public void onChange(StateChange change) {}

            @Override
            public void onProgress(int entries, int total, boolean all) {
                progressNanos = System.nanoTime();
            }
        });
        var unused = waited.thenRun(progress::close);
        // One established member's catalog is enough. A dead seed may take long to fail.
        unused = cluster.state().caughtUp().thenRun(this::onCaughtUp);
        checkPatience();
    }

    private void onAsked(JoinResult result) {
        if (complete) {
            return;
        }
        List<String> sources = sources();
        if (!sources.isEmpty()) {
            var unused = CompletableFuture.allOf(sources.stream()
                            .map(member -> cluster.state()
                                    .caughtUp(member)
                                    .thenRun(this::onCaughtUp)
                                    .exceptionally(gone -> null))
                            .toArray(CompletableFuture<?>[]::new))
                    .thenCompose(all -> cluster.state().caughtUp())
                    .thenRun(this::finish);
        } else if (result.contacted() > 0 || result.seeds().stream().allMatch(JoinResult.Seed::self)) {
            finish();
        }
    }

    /** A member that is starting has registered no service yet, and may know of none. */
    private void onCaughtUp() {
        String self = cluster.self().name();
        if (cluster.services().names().stream()
                .flatMap(name -> cluster.services().instances(name).stream())
                .anyMatch(instance -> !instance.member().equals(self))) {
            finish();
        }
    }

    private void finish() {
        complete = true;
        if (waited.complete(null)) {
            log.info(
                    "Member '{}' has joined through {}. Live members: {}",
                    cluster.self().name(),
                    allSeeds(),
                    cluster.members().stream()
                            .filter(member -> member.status().live())
                            .count());
        }
    }

    private void checkPatience() {
        long left = progressNanos + timeout.toNanos() - System.nanoTime();
        if (waited.isDone()) {
            return;
        }
        if (left > 0) {
            CompletableFuture.delayedExecutor(left, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(this::checkPatience);
            return;
        }
        if (!timeout.isZero()) {
            log.warn(
                    "No catalog from {} within {} ms (hearsay.join-timeout). The application starts and keeps asking",
                    allSeeds(),
                    timeout.toMillis());
        }
        if (sources().isEmpty() && !awaitsSeedSource()) {
            // Nobody has answered: this member begins the cluster.
            complete = true;
        }
        waited.complete(null);
    }

    private boolean awaitsSeedSource() {
        return !seedSources.isEmpty() && Pool.of(cluster).awaitsSeedSource();
    }

    private List<?> allSeeds() {
        return Stream.concat(seeds.stream(), seedSources.stream()).toList();
    }

    /** Returns some live members that share state with this one. */
    private List<String> sources() {
        ClusterMember self = cluster.self();
        return cluster.members().stream()
                .filter(member -> sharesState(self) && sharesState(member))
                .map(ClusterMember::name)
                .filter(name -> !name.equals(self.name()))
                .limit(MAX_SOURCES)
                .toList();
    }

    private static boolean sharesState(ClusterMember member) {
        return member.status().live() && member.capabilities().contains(Capability.STATE);
    }
}
