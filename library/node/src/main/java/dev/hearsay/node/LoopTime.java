package dev.hearsay.node;

import dev.hearsay.api.internal.NodeTime;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Offers the loop's clock and timers as {@link NodeTime}. */
record LoopTime(FeatureContext context) implements NodeTime, Feature {
    @Override
    public long nanoTime() {
        return context.loop().nanoTime();
    }

    @Override
    public CompletableFuture<Void> after(Duration delay) {
        NodeLoop loop = context.loop();
        CompletableFuture<Void> due = context.promises().make();
        loop.command(() -> loop.schedule(() -> context.promises().complete(due, null), delay.toNanos()));
        return due;
    }
}
