package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Leases.Job;
import dev.hearsay.node.callback.InterruptibleTask;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a job whenever this member holds a lease. The lease is released only when the job has returned. On the loop. */
final class Leader implements Requester {
    /** The pause after a job, which lets others have a turn and keeps a failing job from spinning. */
    private static final long REST = Time.SECOND;

    private final FeatureContext context;
    private final String name;
    private final Job job;
    private final Function<Leader, Runnable> request;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private Runnable withdraw = () -> {};
    private @Nullable Running running;
    private boolean resigned;

    private record Running(Handle.OfLease lease, InterruptibleTask task, RunningWork.Task work) {}

    /** The function asks for the lease, and returns what withdraws the request. */
    Leader(FeatureContext context, String name, Job job, Function<Leader, Runnable> request) {
        this.context = context;
        this.name = name;
        this.job = job;
        this.request = request;
    }

    void compete() {
        if (!resigned && !context.lifecycle().phase().departing()) {
            withdraw = request.apply(this);
        }
    }

    /** Stops for good. The result completes on the loop when the job has returned and the lease is released. */
    CompletableFuture<Void> resign() {
        resigned = true;
        if (running == null) {
            withdraw.run();
            done.complete(null);
        } else {
            running.lease.end();
            running.task.interrupt();
        }
        return done;
    }

    @Override
    public void onGranted(Handle handle) {
        Running turn = new Running(
                (Handle.OfLease) handle,
                new InterruptibleTask(),
                context.callbacks().work().open(RunningWork.Kind.JOB));
        running = turn;
        try {
            context.callbacks().executor().execute(() -> {
                turn.work.enter();
                try {
                    turn.task.run(() -> work(turn.lease));
                } finally {
                    turn.work.exit();
                    context.loop().command(this::rest);
                }
            });
        } catch (RejectedExecutionException e) {
            onFailed(e);
        }
    }

    /** On the application's executor. */
    private void work(Handle.OfLease lease) {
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

    @Override
    public void onLost() {
        if (running != null) {
            running.task.interrupt();
        }
    }

    @Override
    public void onFailed(RuntimeException failure) {
        context.callbacks().failures().failed("lease '" + name + "'", failure);
        context.loop().command(this::rest);
    }

    private void rest() {
        if (running != null) {
            running.work.close();
        }
        running = null;
        withdraw.run();
        if (resigned) {
            done.complete(null);
        } else {
            context.loop().schedule(this::compete, REST);
        }
    }
}
