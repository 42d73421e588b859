package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster.Subscription;
import java.util.concurrent.CompletableFuture;

/** Lets a framework's scheduler leave its jobs to members that serve, as {@code every} and {@code lead} do. Any thread; nothing blocks. */
public interface JobOffers {
    /** Keeps this member from standing back until the result is closed, because the application's start may wait for a job. */
    Subscription beginStart();

    /** Announces that this member runs the job, until the result is closed. Equal texts name the same job. */
    Subscription offer(String job);

    /**
     * Completes with true if this member has started and does not serve, and another member has just confirmed that it serves
     * and offers the job. Completes with false after 2 s without an answer, and fails only if this member closes.
     */
    CompletableFuture<Boolean> isLeftToAnother(String job);
}
