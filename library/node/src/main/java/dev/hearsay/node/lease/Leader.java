package dev.hearsay.node.lease;

import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.text.ControlCharacters;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a job whenever this member holds a lease or claim, which is released only when the job has returned. A member that
 * {@linkplain NodeJobOffers stands back} neither bids nor leads. On the loop.
 */
final class Leader implements Contender {
    private static final Logger log = LoggerFactory.getLogger(Leader.class);

    /** The pause after a job, which lets others have a turn and keeps a failing job from spinning. */
    private static final long REST = Time.SECOND;

    private final FeatureContext context;
    private final String name;
    private final JobRun.Body job;
    private final Bid bid;
    private final NodeJobOffers.Offer offer;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /** Set while this member waits for the lease or holds it. */
    private @Nullable Runnable withdraw;

    /** Set while this member holds the lease. */
    private @Nullable JobRun running;

    private boolean resting;
    private boolean resigned;

    Leader(FeatureContext context, String name, JobRun.Body job, Bid bid, NodeJobOffers.Offer offer) {
        this.context = context;
        this.name = name;
        this.job = job;
        this.bid = bid;
        this.offer = offer;
    }

    /** Is called again after each rest, and whenever the members or their offers change. */
    @Override
    public void compete() {
        if (resigned || resting || context.lifecycle().phase().departing()) {
            return;
        }
        offer.open(this::compete);
        if (offer.standsBack()) {
            standBack();
        } else if (withdraw == null) {
            withdraw = bid.place(this);
        }
    }

    private void standBack() {
        if (running == null) {
            release();
        } else if (running.holdsGrant()) {
            log.info(
                    "member '{}' stops leading '{}', because it does not serve and another member does",
                    context.name(),
                    ControlCharacters.escape(name));
            running.interrupt();
        }
    }

    @Override
    public CompletableFuture<Void> resign() {
        resigned = true;
        offer.close();
        if (running == null) {
            release();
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
        release();
        if (resigned) {
            done.complete(null);
            return;
        }
        resting = true;
        Runnable wake = () -> {
            resting = false;
            compete();
        };
        context.loop().schedule(wake, REST);
    }

    private void release() {
        if (withdraw != null) {
            withdraw.run();
            withdraw = null;
        }
    }
}
