package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Router;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    final Backlog backlog;
    final Bans bans;
    final Prng random;

    /** The connected peers, oldest first. Only {@link Neighbors} adds and removes them. */
    final Map<PeerId, Neighbor> neighbors = new LinkedHashMap<>();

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
        backlog = new Backlog(host, router);
        bans = new Bans(host);
        random = new Prng(host.randomSeed());
    }

    /** Hangs up on a neighbor. */
    void dismiss(Neighbor neighbor, String reason) {
        if (!neighbor.dismissed) {
            neighbor.dismissed = true;
            host.disconnect(neighbor.id, reason);
        }
    }

    /** Returns up to {@code count} of the items, in random order, as a new list. */
    <T> List<T> choose(Collection<T> items, int count) {
        List<T> rest = new ArrayList<>(items);
        List<T> chosen = new ArrayList<>();
        while (chosen.size() < count && !rest.isEmpty()) {
            chosen.add(rest.remove(random.below(rest.size())));
        }
        return chosen;
    }

    /** Throws if the application's bytes exceed the limit. */
    void checkSize(String what, int bytes) {
        if (bytes > settings.maxMessageBytes()) {
            throw new IllegalArgumentException("the " + what + " has " + bytes + " bytes, and the limit is "
                    + settings.maxMessageBytes() + " (maxMessageBytes); send it in parts");
        }
    }
}
