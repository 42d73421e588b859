package dev.hearsay.node.feature;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.ListenerQueue;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The state machine of a member's life. Any thread. */
public final class NodeLifecycle implements Lifecycle, Feature {
    /** Far more changes than a life has. */
    private static final int MAX_WAITING = 1024;

    private final Callbacks callbacks;
    private final List<ListenerQueue<Phase>> watchers = new CopyOnWriteArrayList<>();
    private volatile Phase phase = Phase.READY;

    /** Makes the life cycle of a node whose watchers run on these callbacks. */
    public NodeLifecycle(Callbacks callbacks) {
        this.callbacks = callbacks;
    }

    @Override
    public Phase phase() {
        return phase;
    }

    @Override
    public synchronized Subscription watch(Consumer<? super Phase> listener) {
        ListenerQueue<Phase> queue = new ListenerQueue<>(
                requireNonNull(listener, "listener is null"), each -> 1, MAX_WAITING, callbacks, new AtomicLong(), () -> {});
        watchers.add(queue);
        queue.offer(phase);
        return () -> {
            watchers.remove(queue);
            queue.close();
        };
    }

    /** Goes on to a phase of the departure. Returns false, and changes nothing, if the member has come that far. */
    public synchronized boolean depart(Phase next) {
        if (!next.departing()) {
            throw new IllegalArgumentException(next + " is not a phase of a departure");
        }
        if (next.compareTo(phase) <= 0) {
            return false;
        }
        phase = next;
        watchers.forEach(watcher -> watcher.offer(next));
        return true;
    }
}
