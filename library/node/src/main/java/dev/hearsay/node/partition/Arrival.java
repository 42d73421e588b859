package dev.hearsay.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.node.feature.FeatureContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads from the life cycle what a starting node may acquire. While it searches, it cannot tell a partition that nobody
 * holds from one whose holder it has not met. Runs on the loop, unless stated otherwise.
 */
final class Arrival {
    /** What a node may acquire. */
    enum Stage {
        /** Nothing, because the application is not ready, or another member has this name and so owns the same partitions. */
        HELD,
        /** Only partitions whose holder it has found. */
        JOINING,
        /** All that it owns. */
        ARRIVED,
        /** Nothing new: the member is leaving, and keeps its states while it asks its seeds for further members. */
        SEEKING_HEIR
    }

    private final FeatureContext context;
    private final Runnable onChange;
    private final AtomicInteger holds = new AtomicInteger();
    private boolean begun;
    private boolean arrived;

    Arrival(FeatureContext context, Runnable onChange) {
        this.context = context;
        this.onChange = onChange;
    }

    /** Any thread. */
    Cluster.Subscription hold() {
        holds.incrementAndGet();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        // On the loop, so that seeds which were given just before count.
        var _ = context.onLoop(closed).thenRun(() -> {
            holds.decrementAndGet();
            context.lifecycle().notifySubscribers();
            onChange.run();
        });
        return () -> closed.complete(null);
    }

    /** Any thread. */
    boolean held() {
        return holds.get() > 0;
    }

    /** Returns the stage. The first call without a hold subscribes to the life cycle. */
    Stage stage() {
        if (held()) {
            return Stage.HELD;
        }
        if (!begun) {
            begun = true;
            context.lifecycle().when(this::knowsAllHolders, () -> {
                arrived = true;
                onChange.run();
            });
            context.lifecycle().when(() -> arrived || context.isNameTaken(), () -> {
                if (!arrived) {
                    context.loop().command(onChange);
                }
            });
        }
        return arrived ? Stage.ARRIVED : context.isNameTaken() ? Stage.HELD : Stage.JOINING;
    }

    /** One ready member ends the search, but a seed that has yet to answer may know further holders. */
    private boolean knowsAllHolders() {
        Phase phase = context.lifecycle().phase();
        return phase != Phase.SEARCHING && !phase.departing() && !context.joining() && !held();
    }
}
