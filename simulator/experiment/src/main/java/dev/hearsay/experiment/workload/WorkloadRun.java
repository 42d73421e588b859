package dev.hearsay.experiment.workload;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The application on all machines of one run, and its checker. Everything happens on the run's thread. To report a
 * broken promise, throw {@link Stage#violation} from any method, listener or timer.
 */
public interface WorkloadRun {
    /** A process has started. It has been given its seeds, and has not yet heard from them. */
    void started(Instance instance);

    /**
     * A process is told to stop, as by SIGTERM. When the results of all workloads are complete, it calls {@code leave()},
     * and then {@code close()}.
     */
    default CompletionStage<?> stopping(Instance instance) {
        return CompletableFuture.completedFuture(null);
    }

    /** A process is gone. {@link Instance#phase()} tells whether it left or was killed. */
    default void ended(Instance instance) {}

    /**
     * Checks the final state: when the cluster has had its time to recover, and again at the end of the run. All faults and
     * all work have ended, but some or all machines may be down for good.
     */
    void verify();

    /** Begins a final round of work in the recovered cluster. All of it must succeed, and is judged within a minute. */
    default void probe() {}
}
