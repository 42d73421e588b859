package dev.hearsay.node.lease;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Competes for a lease or claim repeatedly, to run a job under it. On the loop. */
interface Contender extends Requester {
    /** Requests the lease of a contender. */
    @FunctionalInterface
    interface Bid {
        /** Opens a request, and returns the action that withdraws it or releases its lease. */
        Runnable place(Requester requester);
    }

    /** Begins to compete. */
    void compete();

    /** Any thread. */
    default void addFigures(Map<String, Object> figures) {}

    /** Stops for good. The result completes on the loop when the job has returned and the lease is released. */
    CompletableFuture<Void> resign();
}
