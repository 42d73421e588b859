package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.NeighborEvent;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.node.runtime.LogLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the application's listeners of neighbors, each on a lane of its own. Belongs to the loop. */
final class Watchers {
    private static final Logger LOG = LoggerFactory.getLogger(Watchers.class);

    private final Context context;
    private final List<Watcher> watchers = new ArrayList<>();
    private final LogLimit troubles = new LogLimit();

    Watchers(Context context) {
        this.context = context;
    }

    /** Any thread. */
    PeerTopic.Subscription add(Consumer<NeighborEvent> listener) {
        Watcher watcher = new Watcher(listener);
        context.host.execute(() -> {
            watchers.add(watcher);
            context.neighbors.values().forEach(neighbor -> watcher.tell(neighbor, true, ""));
        });
        return watcher;
    }

    void tell(Neighbor neighbor, boolean connected, String cause) {
        watchers.forEach(watcher -> watcher.tell(neighbor, connected, cause));
    }

    private void warn(String trouble, @Nullable Throwable failure) {
        if (troubles.pass(context.host.now())) {
            LOG.warn("A listener for neighbors {}{}", trouble, troubles.takeHeldBack(), failure);
        }
    }

    private final class Watcher implements PeerTopic.Subscription {
        private final Lane lane = new Lane(context.workers);
        private final Consumer<NeighborEvent> listener;
        private volatile boolean ended;

        Watcher(Consumer<NeighborEvent> listener) {
            this.listener = listener;
        }

        void tell(Neighbor neighbor, boolean connected, String cause) {
            NeighborEvent event = new NeighborEvent(neighbor.id, neighbor.address, connected, cause);
            if (neighbor.admitted && !lane.offer(0, () -> call(event))) {
                context.router.count(DropReason.LISTENER_BEHIND);
                warn("is too far behind, and misses an event", null);
            }
        }

        /** Runs on a worker. */
        private void call(NeighborEvent event) {
            try {
                if (!ended && !context.closed.get()) {
                    listener.accept(event);
                }
            } catch (RuntimeException e) {
                context.host.execute(() -> warn("failed", e));
            }
        }

        @Override
        public void close() {
            ended = true;
            context.host.execute(() -> watchers.remove(this));
        }
    }
}
