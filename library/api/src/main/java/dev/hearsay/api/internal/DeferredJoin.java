package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import java.util.Optional;

/**
 * Lets a framework start the member before the application is built. It may give the member its seeds late, and does so
 * at once when the application needs the cluster.
 */
public interface DeferredJoin {
    /** Tells the framework of such calls until the result is closed. */
    Cluster.Subscription defer(Framework framework);

    /** Keeps requests, partitions, entities and jobs from the application, which is being built, until the result is closed. */
    Cluster.Subscription deferServing();

    /**
     * Sets what begins a check of the application's readiness after an entity's load or handler has failed. It must not
     * block. No entity gets a request until the next call of {@link dev.hearsay.api.Lifecycle#acceptTraffic}.
     */
    void checkReadinessWith(Runnable check);

    /** Is called on the application's threads, and never on the member's loop. */
    interface Framework {
        /** Gives the member its seeds, unless it has them. Returns why that is impossible for now, with the remedy. */
        Optional<String> beginJoin();

        /** Comes before a read of the cluster's data at a member that is not ready. It may block for a limited time. */
        void beforeRead();
    }
}
