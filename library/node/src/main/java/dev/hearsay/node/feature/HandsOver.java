package dev.hearsay.node.feature;

import java.util.concurrent.CompletableFuture;

/**
 * A feature that takes part in a leave. The leave calls the first five methods in this order, on the loop. It waits for
 * the application's code through {@link dev.hearsay.node.callback.RunningWork}.
 */
public interface HandsOver extends Feature {
    /** Stops attracting new work, but still accepts it. */
    default void deregister() {}

    /** Starts no further work. */
    default void withdraw() {}

    /**
     * Gives other members what they must take over. Completes on the loop, at the latest after the feature's own limit.
     *
     * @param budgetNanos the time until {@link #abandonHandover}
     */
    default CompletableFuture<Void> beginHandover(long budgetNanos) {
        return CompletableFuture.completedFuture(null);
    }

    /** Gives up the handover, if the leave's time runs out. */
    default void abandonHandover() {}

    /** Brings no further messages to the application. Repeating it has no effect. */
    default void stopDelivery() {}

    /** On the loop: writes to shared state for the last time, just before its handoff. Repeating it has no effect. */
    default void lastWrites() {}

    /**
     * On the loop: returns whether the shutdown loses something of this feature that a state file does not make up for.
     *
     * @param writesConfirmed whether another member has all writes of this member
     */
    default boolean hasLostData(boolean writesConfirmed) {
        return false;
    }

    /** On the loop: makes {@link #stop} wait for the application's callbacks only until that reading of the loop's clock. */
    default void stopBy(long nanoTime) {}

    /** On the loop: returns whether the application has services or request handlers here. */
    default boolean hasCallers() {
        return false;
    }

    /** On the loop: returns how many partition states the feature has discarded since the member's start. */
    default long discardedStates() {
        return 0;
    }

    /** Any thread: returns how many partition states a handover that has ended has neither delivered nor discarded yet. */
    default int unsettledStates() {
        return 0;
    }

    /** On the loop: returns whether the application has set a time for the handover. */
    default boolean hasExplicitTimeout() {
        return false;
    }

    /** On the loop: returns whether the application holds a lease or claim, which the goodbye would end. */
    default boolean holdsLock() {
        return false;
    }
}
