package dev.hearsay.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * The node on which partitions run.
 *
 * @param checkGone on the loop: dials a member, and runs the action if its machine refuses the connection
 */
public record Host(
        Cluster cluster,
        FeatureContext context,
        String name,
        NodeLoop loop,
        Callbacks callbacks,
        Promises promises,
        MessageConfig messages,
        BiConsumer<String, Runnable> checkGone) {
    Host withCallbacks(Callbacks other) {
        return new Host(cluster, context, name, loop, other, promises, messages, checkGone);
    }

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

    /** Returns whether the member can be asked. A damped one answers, although its status is failed. */
    boolean running(String member) {
        return cluster.member(member)
                .filter(known -> (known.status().live() || known.damped()) && !known.restarting())
                .isPresent();
    }

    boolean failed(String member) {
        return cluster.member(member)
                .filter(known -> known.status() == ClusterMember.Status.FAILED && !known.damped())
                .isPresent();
    }
}
