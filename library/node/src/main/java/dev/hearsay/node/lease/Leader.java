package dev.hearsay.node.lease;

import dev.hearsay.node.feature.FeatureContext;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs a job whenever this member holds a lease or claim, which is released only when the job has returned. On the loop. */
final class Leader implements Contender {
    /** The pause after a job, which lets others have a turn and keeps a failing job from spinning. */
    private static final long REST = Time.SECOND;

    private final FeatureContext context;
    private final String name;
    private final JobRun.Body job;
    private final Bid bid;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private Runnable withdraw = () -> {};
    private @Nullable JobRun running;
    private boolean resigned;

    Leader(FeatureContext context, String name, JobRun.Body job, Bid bid) {
        this.context = context;
        this.name = name;
        this.job = job;
        this.bid = bid;
    }

    @Override
    public void compete() {
        if (!resigned && !context.lifecycle().phase().departing()) {
            withdraw = bid.place(this);
        }
    }

    @Override
    public CompletableFuture<Void> resign() {
        resigned = true;
        if (running == null) {
            withdraw.run();
            done.complete(null);
        } else {
            running.interrupt();
        }
        return done;
    }

    @Override
    public void onGranted(Handle handle) {
        running = new JobRun(context, handle);
        running.start(job, this::rest);
    }

    @Override
    public void onLost() {
        if (running != null) {
            running.interrupt();
        }
    }

    @Override
    public void onFailed(RuntimeException failure) {
        context.callbacks().failures().failed("lease '" + name + "'", failure);
        context.loop().command(this::rest);
    }

    private void rest() {
        if (running != null) {
            running.close();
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
