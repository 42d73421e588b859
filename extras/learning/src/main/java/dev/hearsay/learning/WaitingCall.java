package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.internal.NodeTime;
import dev.hearsay.api.internal.Refusals;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A call that waits for other members, as a chain of steps on the node's clock. Steps run one after another. */
abstract class WaitingCall<R> {
    static final Duration POLL = Duration.ofMillis(250);

    /** After a failure. Several polls long, so that other members notice it first. */
    static final Duration RETRY = Duration.ofSeconds(3);

    /** How often a step is tried again before the call gives up on a member. A guess. */
    static final int MAX_RETRIES = 3;

    /** Cancelling it ends the call. */
    final CompletableFuture<R> result;

    private final NodeTime time;
    private final long deadline;
    private volatile CompletableFuture<?> awaited;

    WaitingCall(Cluster cluster, Duration limit) {
        this.time = cluster.feature(NodeTime.class);
        this.deadline = time.nanoTime() + limit.toNanos();
        this.result = Models.newFuture(cluster);
        this.awaited = result;
    }

    /** Takes the first step after one poll, and runs {@code onEnd} however the call ends. */
    final void begin(Runnable firstStep, Runnable onEnd) {
        var _ = result.whenComplete((value, failure) -> {
            awaited.cancel(false);
            onEnd.run();
        });
        after(POLL, firstStep);
    }

    /** Ends the call with a download's failure. The download has had no effect, but this member's offer has. */
    final void giveUp(Throwable failure) {
        result.completeExceptionally(
                failure instanceof HearsayFailure && failure instanceof RuntimeException own
                        ? Refusals.ofRest(own)
                        : failure);
    }

    final boolean isLate() {
        return time.nanoTime() - deadline >= 0;
    }

    final void after(Duration delay, Runnable step) {
        then(time.after(delay), result::completeExceptionally, due -> step.run());
    }

    /** Takes the next step unless the call has ended. What a step throws ends the call. */
    final <T> void then(CompletableFuture<T> future, Consumer<Throwable> onFailure, Consumer<T> onSuccess) {
        awaited = future;
        var _ = future.whenComplete((value, failure) -> {
            if (result.isDone()) {
                return;
            }
            try {
                if (failure == null) {
                    onSuccess.accept(value);
                } else {
                    onFailure.accept(failure);
                }
            } catch (RuntimeException | OutOfMemoryError e) {
                result.completeExceptionally(e);
            }
        });
    }
}
