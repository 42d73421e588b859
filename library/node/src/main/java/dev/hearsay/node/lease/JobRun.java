package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Leases.Job;
import dev.hearsay.node.callback.InterruptibleTask;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.util.concurrent.RejectedExecutionException;

/** One run of a job under a lease. A graceful shutdown waits for the run from its creation until {@link #close}. On the loop. */
final class JobRun {
    private final FeatureContext context;
    private final Handle.OfLease lease;
    private final InterruptibleTask task = new InterruptibleTask();
    private final RunningWork.Task work;

    JobRun(FeatureContext context, Handle.OfLease lease) {
        this.context = context;
        this.lease = lease;
        this.work = context.callbacks().work().open(RunningWork.Kind.JOB);
    }

    boolean holdsLease() {
        return lease.isHeld();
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
            context.callbacks().failures().failed("lease '" + lease.name() + "'", e);
            context.loop().command(then);
        }
    }

    private void call(Job job) {
        try {
            if (lease.isHeld()) {
                job.run(lease);
            }
        } catch (Exception | Error e) {
            if (lease.isHeld() || !(e instanceof InterruptedException)) {
                context.callbacks().failures().failed(lease, e);
            }
        }
    }

    /** Ends the lease as the job sees it, and interrupts the job. */
    void interrupt() {
        lease.end();
        task.interrupt();
    }

    void close() {
        work.close();
    }
}
