package dev.hearsay.node.lease;

import dev.hearsay.node.feature.FeatureContext;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Competes for a lease or claim repeatedly, to run a job under it. On the loop. */
abstract class Contender implements Requester {
    final FeatureContext context;
    final String name;
    final JobRun.Body job;
    final NodeJobOffers.Offer offer;

    /** Set while this member holds the lease. */
    @Nullable JobRun running;

    boolean resigned;

    private final LeaseDriver driver;
    private final LockCall call;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /** The id of the request, while this member waits for the lease or holds it. */
    private @Nullable Long request;

    Contender(FeatureContext context, LeaseDriver driver, String kind, LockCall call, JobRun.Body job) {
        this.context = context;
        this.driver = driver;
        this.call = call;
        this.name = call.names().getFirst();
        this.job = job;
        // A member with other voters cannot take this member's runs.
        int voters = context.setup().voters().digest();
        String lock = call.isLease() ? " lease " : " claim ";
        this.offer = context.feature(NodeJobOffers.class).prepare(kind + lock + voters + " " + name);
    }

    /** Begins to compete. */
    abstract void compete();

    /** Any thread. */
    void addFigures(Map<String, Object> figures) {}

    /** Stops for good. The result completes on the loop when the job has returned and the lease is released. */
    CompletableFuture<Void> resign() {
        resigned = true;
        offer.close();
        if (running == null) {
            release();
        }
        return done;
    }

    @Override
    public final void onLost() {
        if (running != null) {
            running.interrupt();
        }
    }

    /** Asks for the lease, unless this member already waits for it or holds it. */
    final void bid() {
        if (request == null) {
            request = driver.newId();
            driver.request(request, call, this);
        }
    }

    /** Ends the run, and withdraws the request or releases its lease. */
    final void release() {
        if (running != null) {
            running.close();
            running = null;
        }
        if (request != null) {
            driver.release(request);
            request = null;
        }
        if (resigned) {
            done.complete(null);
        }
    }
}
