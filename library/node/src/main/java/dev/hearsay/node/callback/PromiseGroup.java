package dev.hearsay.node.callback;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Futures with one outcome, for which the node keeps its books once. Each caller still has a future of its own, to
 * cancel or to time out. Thread-safe.
 */
public final class PromiseGroup {
    private final CompletableFuture<Void> outcome;
    private final Supplier<CompletableFuture<Void>> factory;
    private final BiConsumer<List<CompletableFuture<Void>>, @Nullable Throwable> settleAll;
    private final List<CompletableFuture<Void>> futures = new ArrayList<>();
    private boolean settled;
    private @Nullable Throwable failure;

    PromiseGroup(
            CompletableFuture<Void> outcome,
            Supplier<CompletableFuture<Void>> factory,
            BiConsumer<List<CompletableFuture<Void>>, @Nullable Throwable> settleAll) {
        this.outcome = outcome;
        this.factory = factory;
        this.settleAll = settleAll;
    }

    /** Returns a further future, which is done if the group is. */
    public CompletableFuture<Void> add() {
        CompletableFuture<Void> future = factory.get();
        synchronized (this) {
            if (!settled) {
                futures.add(future);
                return future;
            }
        }
        // Nothing is chained yet, so no executor is needed.
        if (failure == null) {
            future.complete(null);
        } else {
            future.completeExceptionally(failure);
        }
        settleAll.accept(List.of(future), failure);
        return future;
    }

    /** Completes all futures, or fails them if there is a cause. Only the first outcome counts. */
    public void settle(@Nullable Throwable cause) {
        if (cause == null) {
            outcome.complete(null);
        } else {
            outcome.completeExceptionally(cause);
        }
    }

    void onOutcome(@Nullable Throwable cause) {
        synchronized (this) {
            settled = true;
            failure = cause;
        }
        settleAll.accept(futures, cause);
    }
}
