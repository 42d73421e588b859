package dev.hearsay.node.lease;

import dev.hearsay.node.callback.InterruptibleTask;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** One run of a job under a lease or claim. A graceful shutdown waits for the run from its creation until {@link #close}. On the loop. */
final class JobRun {
    /** The application's job, for either kind of grant. */
    @FunctionalInterface
    interface Body {
        void run(Handle grant) throws Exception;
    }

    /** How a run ends. Whatever happens first counts. */
    enum Outcome {
        /** The job has returned. */
        FINISHED,
        /** The job has thrown, or the executor has rejected it. */
        FAILED,
        /** The job has lost its grant. The job may still be running, or may never have started. */
        INTERRUPTED
    }

    private final FeatureContext context;
    private final Handle grant;
    private final InterruptibleTask task = new InterruptibleTask();
    private final RunningWork.Task work;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

    JobRun(FeatureContext context, Handle grant) {
        this.context = context;
        this.grant = grant;
        this.work = context.callbacks().work().open(RunningWork.Kind.JOB);
    }

    boolean holdsGrant() {
        return grant.isHeld();
    }

    String describeLoss() {
        return grant instanceof Handle.OfLease
                ? "The lease has ended: check that a majority of the voters is reachable"
                : "The claim has ended: another member took it during a network partition or a pause";
    }

    /** Calls the action once, on the loop or on the job's thread. */
    void onOutcome(Consumer<Outcome> action) {
        var _ = outcome.thenAccept(action);
    }

    /** Runs the job on the application's executor unless the grant has ended, and then the action on the loop. */
    void start(Body job, Runnable then) {
        try {
            context.callbacks().executor().execute(() -> {
                work.enter();
                try {
                    task.run(() -> call(job));
                } finally {
                    work.exit();
                    context.loop().command(then);
                }
            });
        } catch (RejectedExecutionException e) {
            end(Outcome.FAILED);
            context.callbacks().failures().failed(grant, e);
            context.loop().command(then);
        }
    }

    private void call(Body job) {
        try {
            if (grant.isHeld()) {
                job.run(grant);
            }
            end(Outcome.FINISHED);
        } catch (Exception | Error e) {
            end(Outcome.FAILED);
            if (grant.isHeld() || !(e instanceof InterruptedException)) {
                context.callbacks().failures().failed(grant, e);
            }
        }
    }

    /** A job that polls its grant can see the loss, and return, before the loop interrupts it. */
    private void end(Outcome unlessLost) {
        outcome.complete(grant.isLost() ? Outcome.INTERRUPTED : unlessLost);
    }

    /** Ends the grant as the job sees it, and interrupts the job. */
    void interrupt() {
        outcome.complete(Outcome.INTERRUPTED);
        grant.end();
        task.interrupt();
    }

    /** Counts the run in the shutdown's report. Any thread. */
    void markAbandoned() {
        work.markAbandoned();
    }

    void close() {
        work.close();
    }
}
