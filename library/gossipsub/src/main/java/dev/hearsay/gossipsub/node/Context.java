package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Router;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the parts of one peer share. The router and the counters belong to the loop. */
final class Context {
    final Host host;
    final Router router;
    final HostSettings settings;
    final PeerId self;
    final Executor workers;
    final Futures futures;
    final Backpressure backpressure;

    /** Set once, by whoever closes the peer. */
    final AtomicBoolean closed = new AtomicBoolean();

    long published;
    long publishesFailed;
    long delivered;

    Context(Host host, Router router, HostSettings settings) {
        this.host = host;
        this.router = router;
        this.settings = settings;
        self = settings.identity().peerId();
        workers = task -> {
            try {
                host.workers().execute(task);
            } catch (RejectedExecutionException e) {
                // The peer is closing, which fails whatever waits for this task.
            }
        };
        futures = new Futures(host, workers);
        backpressure = new Backpressure(host);
    }

    /** Throws if the application's bytes exceed the limit. */
    void checkSize(String what, int bytes) {
        if (bytes > settings.maxMessageBytes()) {
            throw new IllegalArgumentException("the " + what + " has " + bytes + " bytes, and the limit is "
                    + settings.maxMessageBytes() + " (maxMessageBytes); send it in parts");
        }
    }
}
