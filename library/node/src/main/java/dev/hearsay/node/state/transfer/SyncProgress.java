package dev.hearsay.node.state.transfer;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Event;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks how far a member has caught up with others, and completes the calls of {@code caughtUp}. On the loop, unless stated otherwise. */
public final class SyncProgress {
    private final FeatureContext context;
    private final Consumer<Runnable> afterTickets;
    private final CompletableFuture<Void> firstSync = new CompletableFuture<>();

    /** The futures that wait for a comparison, by member. */
    private final Map<String, List<CompletableFuture<Void>>> comparisons = new LinkedHashMap<>();

    /** When the last chunk of a fetch arrived; null before the first. */
    private @Nullable Long progressAt;

    private volatile boolean inFirstFetch;

    /** @param afterTickets runs an action when the member has taken the {@link Tickets} that wait for it */
    public SyncProgress(FeatureContext context, Consumer<Runnable> afterTickets) {
        this.context = context;
        this.afterTickets = afterTickets;
    }

    /** A founder that turns out to lack much of the state is not ready until it has it. */
    public void onProgress(boolean complete) {
        boolean first = progressAt == null && !hasSynced();
        progressAt = context.loop().nanoTime();
        inFirstFetch = !complete && (first || inFirstFetch);
        if (first && !complete && context.lifecycle().founded()) {
            context.lifecycle().ignoreRefusals();
            context.lifecycle().hold().close();
        }
    }

    public void onSynced() {
        firstSync.complete(null);
        inFirstFetch = false;
    }

    public void onCompared(Event.StateCompared compared) {
        for (CompletableFuture<Void> promise : comparisons.getOrDefault(compared.member(), List.of())) {
            if (compared.complete()) {
                // In a later turn: this one publishes its entries only at its end.
                context.loop()
                        .command(() ->
                                afterTickets.accept(() -> context.promises().complete(promise, null)));
            } else {
                String message = "cannot catch up with '" + compared.member()
                        + "': it is not a live member that shares state, or this member had to refuse some of its entries";
                context.promises().fail(promise, new HearsayStateException(Verdict.NOT_NOW, message));
            }
        }
        comparisons.remove(compared.member());
    }

    public boolean hasSynced() {
        return firstSync.isDone();
    }

    public boolean isQuietFor(long nanos) {
        return progressAt == null || context.loop().nanoTime() - progressAt >= nanos;
    }

    /** Any thread. */
    public boolean isInFirstFetch() {
        return inFirstFetch;
    }

    /** Any thread. */
    public CompletableFuture<Void> caughtUp() {
        context.lifecycle().beginJoin();
        CompletableFuture<Void> promise = context.promises().make();
        // In a later turn: the one that brings the entries publishes them only at its end.
        var _ = firstSync.thenRun(() -> context.loop().command(() -> {
            if (context.promises().attempt(promise, (node, now, out) -> {})) {
                context.promises().complete(promise, null);
            }
        }));
        return promise;
    }

    /** Any thread. */
    public CompletableFuture<Void> caughtUp(String member) {
        CompletableFuture<Void> promise = context.promises().make();
        NodeLoop.Input compare = (node, now, out) -> {
            List<CompletableFuture<Void>> waiting = comparisons.computeIfAbsent(member, name -> new ArrayList<>());
            waiting.removeIf(CompletableFuture::isDone);
            waiting.add(promise);
            node.state().catchUpWith(member, now, out);
        };
        context.loop().command(() -> context.promises().attempt(promise, compare));
        return promise;
    }
}
