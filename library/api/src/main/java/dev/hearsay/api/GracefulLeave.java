package dev.hearsay.api;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Controls how long a leave may take, and what it waits for. It applies to {@link Cluster#leave}, to
 * {@link Cluster#announceRestart}, and to {@link Cluster#close}. Any thread may call any
 * method; none blocks. The futures fail with {@link IllegalStateException} if the member is closed.
 *
 * <p>An application stops with {@link Cluster#close}. The methods here that begin a shutdown are for frameworks.
 */
public interface GracefulLeave {
    /** What a member does if the framework that has called {@link #begin} is late with its next call. */
    enum WhenLate {
        /** The member waits for the framework. */
        WAIT,
        /** The member hands its partitions over in time, but accepts writes until it is closed. */
        HAND_OVER,
        /** The member takes all steps in time, including the leave message. */
        LEAVE
    }

    /**
     * Limits the whole shutdown, including the drain period. A step that misses its share of the time is abandoned, so
     * that the later steps still run.
     *
     * @param time a little less than the supervisor's grace period. With zero, the default, a shutdown ends within
     *     25 seconds, unless a step has a timeout of its own, a job still holds its lock, or shared state is still being
     *     transferred
     * @throws IllegalArgumentException if the time is negative
     */
    void timeout(Duration time);

    /**
     * Sets how long the member keeps serving after it has withdrawn its services, so that callers and load balancers
     * notice. Zero ends a drain period that is under way. The period takes at most half of a {@link #timeout}.
     *
     * @throws IllegalArgumentException if the time is negative
     */
    void drainPeriod(Duration time);

    /** Implements {@link Cluster#onShutdown}. */
    Cluster.Subscription onShutdown(AutoCloseable server);

    /**
     * Begins a shutdown for a framework that has steps of its own, and completes after the drain period. The framework
     * then stops its server, calls {@link #drainByDefaultDeadlines}, destroys its components, and closes the cluster.
     * There is no way back.
     */
    CompletableFuture<Void> begin(WhenLate whenLate);

    /** Returns the outcome of the shutdown. It is present once a leave, a restart's announcement or a close has completed. */
    Optional<ShutdownReport> report();

    /**
     * Makes a leave wait for work that runs outside the member's callbacks. Call it before the work starts.
     *
     * @param finished completes, normally or not, when the work has ended
     * @return false if the leave has begun. It does not wait for this work, which should be refused
     */
    boolean admit(CompletionStage<?> finished);

    /**
     * Takes the first steps of a leave, for a framework that shuts other things down before the member. The member withdraws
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
    CompletableFuture<Void> drainByDefaultDeadlines(Duration spent);

    /** Takes all steps of a leave except the goodbye. If the process then ends without a close, the others report a failure. */
    CompletableFuture<Void> handOff();
}
