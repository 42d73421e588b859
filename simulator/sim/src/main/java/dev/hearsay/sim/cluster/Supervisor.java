package dev.hearsay.sim.cluster;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Stops one process as Kubernetes does: with a signal, and with a kill after the grace period. */
final class Supervisor {
    /** Kubernetes' default {@code terminationGracePeriodSeconds}. */
    static final Duration GRACE = Duration.ofSeconds(30);

    private final VirtualCluster cluster;
    private final VirtualProcess process;
    private final SimulatedClusters clusters;
    private final CompletableFuture<Boolean> exited;

    Supervisor(VirtualCluster cluster) {
        this.cluster = cluster;
        this.process = cluster.process();
        this.clusters = process.clusters();
        this.exited = clusters.waits.newFuture(() -> true);
    }

    /** See {@link SimulatedClusters#terminate(int, Duration, Supplier)}. */
    CompletableFuture<Boolean> terminate(Duration grace, Supplier<? extends CompletionStage<?>> shutdown) {
        process.callLater(
                0,
                () -> shutdown.get().whenComplete((result, failure) -> {
                    if (failure != null && process.alive()) {
                        process.failed(failure);
                    }
                    process.later(0, this::close);
                }));
        clusters.after(grace, () -> end(false));
        return exited;
    }

    private void close() {
        cluster.close();
        var _ = cluster.closed().thenRun(() -> clusters.after(Duration.ZERO, () -> end(process.alive())));
    }

    private void end(boolean inTime) {
        if (process.alive() && process.node().isUp()) {
            clusters.crash(process.node().index());
        }
        process.exit();
        exited.complete(inTime);
    }
}
