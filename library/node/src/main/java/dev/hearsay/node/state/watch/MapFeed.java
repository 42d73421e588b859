package dev.hearsay.node.state.watch;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.StateChange;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Keeps an index of a map that is never behind the state, as a watcher's would be. */
public interface MapFeed {
    /**
     * Gives the listener the map's contents, and then each change before any reader or writer can know of it. It runs on the
     * member's loop, also while the member joins, and must neither block nor throw. Any thread.
     *
     * @return completes when the listener has the contents
     */
    CompletableFuture<Cluster.Subscription> feed(String map, Consumer<StateChange> listener);
}
