package dev.hearsay.node.lease;

import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.text.ControlCharacters;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a job whenever this member holds a lease or claim, which is released only when the job has returned. A member that
 * {@linkplain NodeJobOffers stands back} neither bids nor leads. On the loop.
 */
final class Leader extends Contender {
    private static final Logger log = LoggerFactory.getLogger(Leader.class);

    /** The pause after a job, which lets others have a turn and keeps a failing job from spinning. */
    private static final long REST = Time.SECOND;

    private boolean resting;

    Leader(FeatureContext context, LeaseDriver driver, LockCall call, JobRun.Body job) {
        super(context, driver, "lead", call, job);
    }

    /** Is called again after each rest, and whenever the members or their offers change. */
    @Override
    void compete() {
        if (resigned || resting || context.lifecycle().phase().departing()) {
            return;
        }
        offer.open(this::compete);
        if (offer.standsBack()) {
            standBack();
        } else {
            bid();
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
    CompletableFuture<Void> resign() {
        CompletableFuture<Void> done = super.resign();
        onLost();
        return done;
    }

    @Override
    public void onGranted(Handle handle) {
        running = new JobRun(context, handle);
        running.start(job, this::rest);
    }

    @Override
    public void onFailed(RuntimeException failure) {
        context.callbacks().failures().failed("lease '" + name + "'", failure);
        context.loop().command(this::rest);
    }

    private void rest() {
        release();
        if (!resigned) {
            resting = true;
            context.loop().schedule(this::wake, REST);
        }
    }

    private void wake() {
        resting = false;
        compete();
    }
}
