package dev.hearsay.api.internal;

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

    /**
     * Keeps requests, partitions, entities and jobs from the application until the gates are opened.
     *
     * @param isBuilder tells whether the calling thread builds the application. Its calls to the member's own handlers are refused until the first gate opens
     * @param remedy a sentence for that refusal and the log
     */
    Gates deferServing(BooleanSupplier isBuilder, String remedy);

    /**
     * Sets what begins a check of the application's readiness after an entity's load or handler has failed. It must not
     * block. No entity gets a request until the next call of {@link dev.hearsay.api.Lifecycle#acceptTraffic}.
     */
    void checkReadinessWith(Runnable check);

    /** The two steps of a start. Any thread. */
    interface Gates {
        /** Serves calls. One that needs a partition begins its {@code onAcquire}. */
        void openCalls();

        /** Also begins jobs, leaders and {@code onAcquire}, and so ends the start. */
        void openAll();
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
