package dev.hearsay.spring.join;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.api.internal.LocalState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins through the seeds, and tells when an empty answer of the catalog means "none" instead of "not yet". Thread-safe. */
public final class FirstJoin {
    private static final Logger log = LoggerFactory.getLogger(FirstJoin.class);

    /** Gives a seed that refuses once several more chances within the default timeout. */
    private static final Duration RETRY = Duration.ofSeconds(2);

    /** How long the member may take to bootstrap after the timeout. Alone it needs one turn of its loop. */
    private static final long FOUNDING_MILLIS = 200;

    private final Cluster cluster;

    /** Null if the application's own bean hides the life cycle. */
    private final @Nullable Lifecycle lifecycle;

    private final List<String> seeds;
    private final Sources sources;
    private final Duration timeout;
    private final CompletableFuture<Void> waited = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private volatile long progressNanos;
    private @Nullable Seeds search;
    private int sourcesGiven;

    /** The application's seed sources. */
    public interface Sources {
        /** Returns those that exist or can be created at this point of the start. */
        List<SeedSource> find();

        /** The member has got its seeds and sources, or has turned out to have nothing to search for. */
        void onBegun(boolean searches);
    }

    /** Prepares a join that waits at most the timeout for each sign of progress. */
    public FirstJoin(Cluster cluster, List<String> seeds, Sources sources, Duration timeout) {
        this.cluster = cluster;
        this.seeds = List.copyOf(seeds);
        this.sources = sources;
        this.timeout = timeout;
        this.lifecycle = lifecycleOf(cluster);
    }

    private static @Nullable Lifecycle lifecycleOf(Cluster cluster) {
        try {
            return cluster.lifecycle();
        } catch (UnsupportedOperationException wrapper) {
            return null;
        }
    }

    /**
     * Asks the seeds, unless an earlier call has. Completes when the member is ready or the timeout has passed, and never
     * fails. Cancelling the result has no effect.
     *
     * @throws IllegalArgumentException if a seed is malformed
     */
    public CompletableFuture<Void> begin() {
        if (!waited.isDone()) {
            beginOnce(sources.find());
            // Begins a voter's wait, so that the result is there when Boot asks.
            if (readiness().isDone() && timeout.isZero() && lifecycle != null) {
                // The application has asked for traffic without any wait.
                cluster.feature(DeferredJoin.class).allowEarlyReads();
            }
        }
        return waited.copy();
    }

    /** Like {@link #begin}, but it adds the sources that an earlier call could not create. */
    public CompletableFuture<Void> start() {
        CompletableFuture<Void> started = begin();
        addSources(sources.find());
        return started;
    }

    /** Completes when the application may take traffic. A timeout of zero skips the wait if bootstrap is always. */
    public CompletableFuture<Void> readiness() {
        if (timeout.isZero() && (lifecycle == null || lifecycle.bootstrap() == Bootstrap.ALWAYS)) {
            return CompletableFuture.completedFuture(null);
        }
        return lifecycle == null ? ready.copy() : lifecycle.ready();
    }

    private boolean mustJoin() {
        return lifecycle != null && lifecycle.bootstrap() == Bootstrap.NEVER;
    }

    /** Returns whether a read of the catalog neither waits nor throws. */
    public boolean isReadable() {
        return LocalState.of(cluster).isReadable();
    }

    private String reason() {
        return lifecycle == null ? "the catalog has not arrived yet" : lifecycle.reason();
    }

    /**
     * Call it before answering "none".
     *
     * @throws IllegalStateException if the member has not been ready yet
     */
    public void requireCatalog() {
        String why = ready.isDone() ? "" : reason();
        if (!why.isEmpty()) {
            throw new IllegalStateException("Hearsay is not ready: " + why + ". Try again");
        }
    }

    private synchronized void addSources(List<SeedSource> found) {
        if (search == null) {
            beginOnce(found);
        } else if (found.size() > sourcesGiven) {
            cluster.pool().seeds(search, found);
            sourcesGiven = found.size();
        }
    }

    private synchronized void beginOnce(List<SeedSource> found) {
        if (search != null) {
            return;
        }
        if (seeds.isEmpty() && found.isEmpty() && !mustJoin()) {
            sources.onBegun(false);
            if (lifecycle == null || !lifecycle.phase().arriving()) {
                ready.complete(null);
            } else {
                // It listens for a cluster that has it as a seed.
                var _ = lifecycle.ready().thenRun(() -> ready.complete(null));
                var _ = waited.completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS);
            }
            var _ = ready.thenRun(() -> waited.complete(null));
            return;
        }
        // Without a life cycle: completes when waiting longer for a seed has no use.
        CompletableFuture<Void> searched = new CompletableFuture<>();
        setWaits();
        Seeds given = new Seeds(seeds, RETRY, false, result -> {
            if (liveMembers() > 1 || result.seeds().stream().allMatch(JoinResult.Seed::self)) {
                searched.complete(null);
            }
        });
        if (found.isEmpty()) {
            cluster.seeds(given);
        } else {
            cluster.pool().seeds(given, found);
        }
        search = given;
        sourcesGiven = found.size();
        sources.onBegun(true);
        follow(searched);
        progressNanos = System.nanoTime();
        Cluster.Subscription progress = cluster.state().watch(new StateListener() {
            @Override
            public void onChange(StateChange change) {}

            @Override
            public void onProgress(int entries, int total, boolean all) {
                progressNanos = System.nanoTime();
            }
        });
        Cluster.Subscription company = cluster.listen(event -> {
            if (liveMembers() > 1) {
                searched.complete(null);
            }
        });
        List<?> all = Stream.concat(seeds.stream(), found.stream()).toList();
        var _ = ready.thenRun(() -> {
            searched.complete(null);
            progress.close();
            company.close();
            waited.complete(null);
            log.info(
                    "Member '{}' is ready. Seeds: {}. Live members: {}",
                    cluster.self().name(),
                    all,
                    liveMembers());
        });
        checkPatience(searched, all);
    }

    private void setWaits() {
        if (lifecycle != null) {
            new BootstrapWaits(Duration.ZERO, timeout, "hearsay.join-timeout", false).applyTo(cluster);
        }
    }

    private void follow(CompletableFuture<Void> searched) {
        if (lifecycle == null) {
            // Any member's state has to do.
            var _ = searched.thenCompose(
                            done -> liveMembers() > 1 ? cluster.state().caughtUp() : searched)
                    .runAfterEither(waited, () -> ready.complete(null));
            return;
        }
        lifecycle.watch(phase -> {
            if (phase == Lifecycle.Phase.READY) {
                ready.complete(null);
            }
        });
    }

    private void checkPatience(CompletableFuture<Void> searched, List<?> all) {
        long founding = timeout.isZero() ? 0 : TimeUnit.MILLISECONDS.toNanos(FOUNDING_MILLIS);
        long left = progressNanos + timeout.toNanos() + founding - System.nanoTime();
        if (waited.isDone()) {
            return;
        }
        if (left > 0) {
            CompletableFuture.delayedExecutor(left, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> checkPatience(searched, all));
            return;
        }
        if (!timeout.isZero()) {
            log.warn(
                    "No catalog from {} within {} ms (hearsay.join-timeout): {}. The application starts and keeps asking",
                    all,
                    timeout.toMillis(),
                    reason());
        }
        searched.complete(null);
        waited.complete(null);
    }

    private long liveMembers() {
        return cluster.members().stream()
                .filter(member -> member.status().live())
                .count();
    }
}
