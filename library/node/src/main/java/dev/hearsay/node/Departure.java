package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Takes the steps of a leave in order: features hand over, shared state is handed off, and the node says goodbye. Any thread. */
final class Departure {
    private final FeatureContext context;
    private final Features features;
    private final Shutdown shutdown;
    private final Runnable onLeave;
    private final List<Runnable> beforeLeave = new CopyOnWriteArrayList<>();

    Departure(FeatureContext context, Features features, Shutdown shutdown, Runnable onLeave) {
        this.context = context;
        this.features = features;
        this.shutdown = shutdown;
        this.onLeave = onLeave;
    }

    CompletableFuture<Void> leave() {
        CompletableFuture<Void> result = context.promises().make();
        shutdown.whenLeft(() -> context.promises().complete(result, null));
        context.loop().command(() -> handOverAndLeave(Long.MAX_VALUE));
        return result;
    }

    CompletableFuture<Void> announceRestart(Duration within) {
        int seconds = restartSeconds(within);
        CompletableFuture<Void> result = context.promises().make();
        if (!context.loop().wire().serf()) {
            context.promises()
                    .fail(
                            result,
                            new IllegalStateException("a restart cannot be announced on bare memberlist: use leave"));
            return result;
        }
        shutdown.whenLeft(() -> context.promises().complete(result, null));
        context.loop()
                .command(() -> prepareGoodbye(() -> {
                    boolean said = context.promises()
                            .attempt(
                                    result,
                                    (node, now, out) -> node.updateMeta(
                                            Trailer.announceRestart(node.self().meta(), seconds), now, out));
                    if (said) {
                        context.loop().publish();
                    }
                }));
        return result;
    }

    Subscription beforeLeave(Runnable action) {
        beforeLeave.add(requireNonNull(action, "action is null"));
        return () -> beforeLeave.remove(action);
    }

    void close() {
        // The other half of the time is for the goodbye.
        shutdown.begin(() -> handOverAndLeave(shutdown.goodbyeNanos() / 2), stop -> {
            if (features.closingNanos() > 0) {
                features.afterClosing(() -> context.loop().execute(stop));
            } else {
                stop.run();
            }
        });
    }

    private void handOverAndLeave(long atMostNanos) {
        features.leave(atMostNanos, () -> prepareGoodbye(this::sayGoodbye));
    }

    /** Runs the actions of {@link #beforeLeave}, hands the shared state off with their writes, and then says goodbye. */
    private void prepareGoodbye(Runnable goodbye) {
        for (Runnable action : beforeLeave) {
            try {
                action.run();
            } catch (RuntimeException e) {
                context.callbacks().failures().failed("beforeLeave", e);
            }
        }
        context.loop().command(() -> features.get(NodeSharedState.class).handOff(shutdown.handoffNanos(), goodbye));
    }

    private void sayGoodbye() {
        onLeave.run();
        context.loop().turn((node, now, out) -> node.leave(now, out));
    }

    /** Checks the time, and rounds it up to whole seconds. */
    private static int restartSeconds(Duration within) {
        boolean positive = !requireNonNull(within, "within is null").isNegative() && !within.isZero();
        if (!positive || within.compareTo(Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS)) > 0) {
            throw new IllegalArgumentException("within is " + within + ": must be more than zero, and at most "
                    + Duration.ofSeconds(Trailer.MAX_RESTART_SECONDS));
        }
        return (int) within.plusNanos(999_999_999).toSeconds();
    }
}
