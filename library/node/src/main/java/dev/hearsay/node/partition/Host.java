package dev.hearsay.node.partition;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.runtime.Members;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.concurrent.CompletableFuture;

/**
 * The node on which one map of partitions runs.
 *
 * @param callbacks where this map calls the application, which may have given it an executor of its own
 */
record Host(FeatureContext context, Callbacks callbacks) {
    Host withCallbacks(Callbacks other) {
        return new Host(context, other);
    }

    String name() {
        return context.name();
    }

    NodeLoop loop() {
        return context.loop();
    }

    Members members() {
        return context.members();
    }

    Promises promises() {
        return context.promises();
    }

    MessageConfig messages() {
        return HeapBudget.forTransfers(
                context.setup().messages(), context.loop().maxHeapBytes());
    }

    /** Returns a future with the same outcome that completes on the loop, even while the node's executor is busy. */
    <T> CompletableFuture<T> onLoop(CompletableFuture<T> future) {
        CompletableFuture<T> result = new CompletableFuture<>();
        var _ = Promises.outcome(future)
                .whenComplete((value, failure) -> loop().execute(() -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                }));
        return result;
    }
}
