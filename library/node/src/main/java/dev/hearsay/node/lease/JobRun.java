package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Leases.Job;
import dev.hearsay.node.callback.InterruptibleTask;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** One run of a job under a lease. A graceful shutdown waits for the run from its creation until {@link #close}. On the loop. */
final class JobRun {
    /** How a run ends. Whatever happens first counts. */
    enum Outcome {
        /** The job has returned. */
        FINISHED,
        /** The job has thrown, or the executor has rejected it. */
        FAILED,
        /** The job has lost its lease. The job may still be running, or may never have started. */
        INTERRUPTED
    }

    private final FeatureContext context;
    private final Handle.OfLease lease;
    private final InterruptibleTask task = new InterruptibleTask();
    private final RunningWork.Task work;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

    JobRun(FeatureContext context, Handle.OfLease lease) {
        this.context = context;
        this.lease = lease;
        this.work = context.callbacks().work().open(RunningWork.Kind.JOB);
    }

    boolean holdsLease() {
        return lease.isHeld();
    }

    /** Calls the action once, on the loop or on the job's thread. */
    void onOutcome(Consumer<Outcome> action) {
        var unused = outcome.thenAccept(action);
    }

    /** Runs the job on the application's executor unless the lease has ended, and then the action on the loop. */
    void start(Job job, Runnable then) {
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
            context.callbacks().failures().failed("lease '" + lease.name() + "'", e);
            context.loop().command(then);
        }
    }

    private void call(Job job) {
        try {
            if (lease.isHeld()) {
                job.run(lease);
            }
            end(Outcome.FINISHED);
        } catch (Exception | Error e) {
            end(Outcome.FAILED);
            if (lease.isHeld() || !(e instanceof InterruptedException)) {
                context.callbacks().failures().failed(lease, e);
            }
        }
    }

    /** A job that polls its lease can see the loss, and return, before the loop interrupts it. */
    private void end(Outcome unlessLost) {
        outcome.complete(lease.isLost() ? Outcome.INTERRUPTED : unlessLost);
    }

    /** Ends the lease as the job sees it, and interrupts the job. */
    void interrupt() {
        outcome.complete(Outcome.INTERRUPTED);
        lease.end();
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
