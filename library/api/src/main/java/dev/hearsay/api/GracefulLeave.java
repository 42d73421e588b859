package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Controls how long a leave may take, and what it waits for. It applies to {@link Cluster#leave}, to
 * {@link Cluster#announceRestart}, and to a {@link Cluster#close} with {@code leaveOnClose}. Any thread may call any
 * method; none blocks. The futures fail with {@link IllegalStateException} if the node is closed.
 */
public interface GracefulLeave {
    /**
     * Returns the controls of a node.
     *
     * @throws UnsupportedOperationException if the cluster is a wrapper that does not forward {@link Cluster#feature}
     */
    static GracefulLeave of(Cluster cluster) {
        return requireNonNull(cluster, "cluster is null").feature(GracefulLeave.class);
    }

    /**
     * Limits the time of all steps together. If it runs out, the node logs what it abandons, and still says goodbye.
     * The time between the end of {@link #drain} and the rest of the leave does not count.
     *
     * @param time a little less than the supervisor's grace period. With zero, the default, a leave ends
     *     within 25 seconds, unless a step has a timeout of its own, a job still holds its lock, or shared state is
     *     still being transferred
     * @throws IllegalArgumentException if it is negative
     */
    void budget(Duration time);

    /**
     * Makes a leave wait for work that runs outside the node's callbacks. Call it before the work starts.
     *
     * @param finished completes, normally or not, when the work has ended
     * @return false if the leave has begun. It does not wait for this work, which should be refused
     */
    boolean admit(CompletionStage<?> finished);

    /**
     * Takes the first steps of a leave, for a framework that shuts other things down before the node. The node withdraws
     * its services, refuses new calls, lets running work finish and hands its partitions over. It still accepts
     * writes. There is no way back. A repeated call waits for the listeners that have started since.
     *
     * @param workTimeout how long handlers, listeners and jobs may take, in place of the default deadlines
     * @throws IllegalArgumentException if it is negative
     */
    CompletableFuture<Void> drain(Duration workTimeout);

    /**
     * Like {@link #drain}, but without a timeout of its own, so that the whole shutdown fits the default 25 seconds.
     *
     * @param spent how long the process has been shutting down. Up to 10 seconds count against the default deadlines
     * @throws IllegalArgumentException if it is negative
     */
    default CompletableFuture<Void> drainByDefaultDeadlines(Duration spent) {
        return drain(Duration.ofSeconds(10));
    }

    /** Takes all steps of a leave except the goodbye. If the node then stops, the others report it as failed. */
    CompletableFuture<Void> handOff();
}
