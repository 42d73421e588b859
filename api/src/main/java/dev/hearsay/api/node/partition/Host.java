package dev.hearsay.api.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.node.Callbacks;
import dev.hearsay.api.node.NodeLoop;
import java.util.concurrent.CompletableFuture;

/** The node on which partitions run. */
record Host(Cluster cluster, String name, NodeLoop loop, Callbacks callbacks) {
    /** Returns a future with the same outcome that completes on the loop. */
    <T> CompletableFuture<T> onLoop(CompletableFuture<T> future) {
        CompletableFuture<T> result = new CompletableFuture<>();
        var unused = future.whenComplete((value, failure) -> loop.execute(() -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        }));
        return result;
    }
}
