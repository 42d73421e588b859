package dev.hearsay.node.feature;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.Members;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** All that a {@link Feature} may use of its node. Any thread may call these methods, unless one says otherwise. */
public interface FeatureContext {
    /** Returns the node's settings. */
    NodeSetup setup();

    /** Returns the node's name. */
    default String name() {
        return setup().name();
    }

    /** Returns the loop, which is a feature's only thread, clock and timer. */
    NodeLoop loop();

    /** Returns the member list as the application sees it. */
    Members members();

    /** Returns where the application's listeners run. */
    Callbacks callbacks();

    /** Returns the maker of the futures that the application gets. */
    Promises promises();

    /** Returns the links to other members, which belong to the loop. */
    Links links();

    /** On the loop: returns the entries of shared state, with the changes of this turn. Writes go through a turn. */
    NavigableMap<EntryId, Entry> entries();

    /** Returns the pool's time, by which entries expire, in milliseconds since 1970. */
    long poolMillis();

    /** Returns the time by which facts expire. It is earlier than {@link #poolMillis} while that may be ahead. */
    long factMillis();

    /** Sends a request, as {@link dev.hearsay.api.Cluster#request} does. */
    <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload);

    /** Gives a future's value or failure to the action in a later turn of the loop, unless the node has stopped by then. */
    default <T> void whenDone(CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> action) {
        var _ = Promises.outcome(future)
                .whenComplete((value, failure) -> loop().command(() -> action.accept(value, failure)));
    }

    /** Returns a future with the same outcome that completes on the loop, even while the node's executor is busy. */
    default <T> CompletableFuture<T> onLoop(CompletableFuture<T> future) {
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

    /** Handles requests as {@link dev.hearsay.api.Cluster#onRequestAsync} does, but on the loop, and also during a leave. */
    <Q, R> Subscription onRequest(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler);

    /** Returns another feature, and starts it if this is its first use. */
    <F> F feature(Class<F> type);

    /** Returns a feature, or null if it has not started. */
    <F> @Nullable F started(Class<F> type);

    /** Returns the member's life cycle. */
    NodeLifecycle lifecycle();

    /** Returns whether a join is under way, so that the node may not have met the cluster yet. */
    boolean joining();

    /** On the loop: returns whether the member has never joined, because a live member has its name. */
    boolean isNameTaken();

    /**
     * Returns whether there may be a cluster which the member has not met. Other members prove nothing while this one
     * searches, because they may be starting too. A member that stops before its join stays apart.
     */
    default boolean isApart() {
        return (!lifecycle().hasArrived() && lifecycle().phase() != Phase.FETCHING)
                || (loop().snapshot().live() <= 1 && joining());
    }

    /**
     * On the loop: asks the seeds once more, so that a leaving member may find a successor. Completes on the loop when
     * all have answered or after that time, and at once if there are no seeds.
     */
    CompletableFuture<Void> askSeeds(long nanos);

    /** Returns whether the node refuses calls, because it has stopped or is about to. */
    boolean closed();
}
