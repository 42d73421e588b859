package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Lets a framework start the member before the application is built. It may give the member its seeds late, and does so
 * at once when the application needs the cluster.
 */
public interface DeferredJoin {
    /** Tells the framework of such calls. The framework also closes the member, in place of its shutdown hook. */
    void defer(Framework framework);

    /** Lets reads answer with what the member has, for a caller that has its own gate or was told not to wait. */
    void allowEarlyReads();

    /** Keeps requests, partitions, entities and jobs from the application until the result is closed, or the start waits for them. */
    Cluster.Subscription deferServing(Start start);

    /**
     * Sets what begins a check of the application's readiness after an entity's load or handler has failed. It must not
     * block. No entity gets a request until the next call of {@link dev.hearsay.api.Lifecycle#acceptTraffic}.
     */
    void checkReadinessWith(Runnable check);

    /** What a framework sees of a start. Is called on any thread, and must not block. */
    interface Start {
        /** Returns a number, 0 or more, that identifies the part of the application that is being built. */
        long step();

        /** Returns whether the start waits at this moment, for something other than a future of the member. */
        boolean isWaiting();

        /** Returns whether the start computes or waits for input at this moment. It may be polling. */
        boolean isBusy();

        /** Returns a condition that holds whenever the part that is being built then can use the present one. */
        BooleanSupplier usersOfStep();

        /** Work runs before the end of the start. */
        void onEarlyWork();
    }

    /** Is called on the application's threads, and never on the member's loop. */
    interface Framework {
        /** Gives the member its seeds, unless it has them. Returns why that is impossible for now, with the remedy. */
        Optional<String> beginJoin();

        /** Comes before a call that has no target until the join. It may block for a limited time. */
        void awaitJoin();

        /** Comes before a read that would throw for lack of the cluster's data. It may block while the data is pending. */
        void awaitData(BooleanSupplier isPending);
    }
}
