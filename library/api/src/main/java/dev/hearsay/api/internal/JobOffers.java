package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster.Subscription;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Lets a framework's scheduler leave its jobs to members that serve, as {@code every} and {@code lead} do. Any thread; nothing blocks. */
public interface JobOffers {
    /** Keeps this member from standing back until the result is closed, because the application's start may wait for a job. */
    Subscription beginStart();

    /** Announces that this member runs the job, until the result is closed. Equal texts name the same job. */
    Subscription offer(String job);

    /** Returns whether a job or a leader is registered at this member, even one that does not run yet. */
    boolean hasJobs();

    /**
     * Notes that this member's scheduler has taken care of a run of a job that it offers.
     *
     * @param run tells the job's runs apart, in the same way at all members
     * @param validFor how long others may rely on it
     */
    void noteRun(String job, long run, Duration validFor);

    /**
     * Completes with true if this member has started and does not serve, and another member has just confirmed that it serves
     * and has {@linkplain #noteRun noted} that run. Completes with false if that member has not done so by the end of the
     * wait, or after 2 s without an answer. Fails only if this member closes.
     */
    CompletableFuture<Boolean> isLeftToAnother(String job, long run, Duration wait);
}
