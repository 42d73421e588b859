package dev.hearsay.api.entity;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.RequestType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Objects that are loaded from a database by key, each on one member, which runs the key's requests one at a time.
 * <b>During a network partition, each side can have an owner</b>, so make writes conditional, as with a version column.
 *
 * <pre>{@code
 * Entities<Auction> auctions = cluster.entities("auction", repository::load)
 *         .onRequest(BID, (auction, bid) -> auction.accept(bid))
 *         .build();
 * auctions.request("lot-7", BID, new Bid("ann", 120)).join();
 * }</pre>
 *
 * <p>The database has the truth: nothing is handed over, and a handler saves its changes before it replies. An entity is
 * loaded at its first request. It is dropped when its key moves or may have had a second owner, when a handler fails,
 * by {@link #drop}, and at the limits of the {@link Builder}. The next request loads it again.
 *
 * <p>Any thread may call any method, and none blocks. Nothing may be null.
 *
 * @param <E> the class of the entities, which need not be thread-safe or serializable
 */
@SuppressWarnings("UnusedTypeParameter") // It tells the beans of several types apart.
public interface Entities<E> extends AutoCloseable {
    /** The most bytes of UTF-8 in the name of a type. */
    int MAX_NAME_BYTES = 64;

    /** The most bytes of UTF-8 in a key. */
    int MAX_KEY_BYTES = 1024;

    /** The most bytes in an encoded payload: 8 MiB. */
    int MAX_PAYLOAD_BYTES = 8 << 20;

    /**
     * Sends a request to a key's owner, and completes with its handler's reply. The handler runs at most once, unless it
     * throws {@link StaleEntityException}, and does not start once the owner knows that the caller has timed out or cancelled. While the key moves or has no owner, the
     * request waits within the type's timeout. Requests that wait for a move may overtake each other.
     *
     * <p>The future fails with a {@link dev.hearsay.api.message.RequestException}, or with {@link IllegalStateException}
     * after {@link #close}. If 1,000 requests wait for the key already, that is an
     * {@link dev.hearsay.api.message.OverloadedException}.
     *
     * @throws IllegalArgumentException if the key or the payload is too large
     */
    <Q, R> CompletableFuture<R> request(String key, RequestType<Q, R> type, Q payload);

    /**
     * Makes a key's owner drop its entity. Call it after a write that has bypassed the entity has committed. A handler that
     * starts after the future has completed gets an entity that was loaded after this call. A running handler keeps its
     * own, so a handler may drop its own key. A key that is not loaded stays so.
     *
     * <p>The future fails as that of {@link #request} does, within the default timeout of a request.
     *
     * @throws IllegalArgumentException if the key is too large
     */
    CompletableFuture<Void> drop(String key);

    /**
     * Returns the name of a key's owner, as this member sees it. The key may still be on its way there.
     *
     * @throws IllegalStateException if no known member has built this type, or this member has not joined yet
     */
    String owner(String key);

    /**
     * Gives this member's keys to others, once their running handlers have ended, and returns at once. Closing the cluster
     * does so too. Repeating the call has no effect.
     */
    @Override
    void close();

    /**
     * Reads an entity from the database. It may block, and runs for several keys at once.
     *
     * @param <E> the class of the entities
     */
    @FunctionalInterface
    interface Loader<E> {
        /**
         * Returns a new object for the key, and never null.
         *
         * @throws dev.hearsay.api.message.Refusal to decline the request, as for a key that does not exist
         * @throws Exception to fail the requests that wait for the key. The next request loads again
         */
        E load(String key) throws Exception;
    }

    /**
     * Handles the requests of one name. It may block, also for a request to another key. A cycle of such requests ends in
     * a timeout.
     *
     * <p>A load or handler that has not ended 20 s after its caller gave up is interrupted. A handler keeps its key
     * until it ends, so give its calls a timeout, and complete every future. The next request then gets a new entity.
     *
     * @param <E> the class of the entities
     * @param <Q> the type of the payload
     * @param <R> the type of the reply
     */
    @FunctionalInterface
    interface Handler<E, Q, R> {
        /**
         * Returns the reply, which is encoded before the key's next request starts. Null arrives as null, or as the empty value of a codec that has one,
         * such as text or bytes.
         *
         * @throws dev.hearsay.api.message.Refusal to decline the request. The entity stays loaded, so refuse before changing it
         * @throws StaleEntityException to run once more, on a newly loaded entity
         * @throws Exception to fail the request with {@link dev.hearsay.api.message.HandlerFailedException}, and drop the entity
         */
        @Nullable R handle(E entity, Q payload) throws Exception;
    }

    /**
     * Collects the handlers and settings of a type. Members may have different settings. A wrong value throws
     * {@link IllegalArgumentException} at once. Not thread-safe.
     *
     * @param <E> the class of the entities
     */
    interface Builder<E> {
        /** Sets the handler for the requests of a type's name. */
        default <Q, R> Builder<E> onRequest(RequestType<Q, R> type, Handler<E, Q, R> handler) {
            requireNonNull(handler, "handler is null");
            return onRequestAsync(
                    type, (entity, payload) -> CompletableFuture.completedFuture(handler.handle(entity, payload)));
        }

        /** Sets a handler that replies later. The key's next request waits for its stage, and so does a move of the key. */
        <Q, R> Builder<E> onRequestAsync(RequestType<Q, R> type, Handler<E, Q, CompletionStage<R>> handler);

        /**
         * Sets what hears of each dropped entity and its key, to free resources. It runs after the entity's last handler,
         * unless that outlasts a shutdown, and before the key's next load. A crash skips it, so it must not be needed to save data.
         */
        Builder<E> onDrop(BiConsumer<String, E> action);

        /** Sets how long an entity stays loaded without a request: positive, and at most a year. Default: 2 minutes. */
        Builder<E> idleTimeout(Duration timeout);

        /**
         * Sets how long after its load an entity still gets requests: positive, and at most a year. That bounds how long
         * reads can miss a write of which Hearsay knows nothing, such as an administrator's. Default: 10 minutes.
         */
        Builder<E> maxAge(Duration age);

        /**
         * Sets how many entities this member keeps: at least 1. Above that, it drops the least recently used, but none that
         * has requests. Default: 100,000.
         */
        Builder<E> maxEntities(int count);

        /**
         * Sets how many keys may occupy a thread at the same time: at least 1. A request from a handler's thread starts
         * even at this limit, so that handlers which wait for other keys cannot block each other. Default: 64.
         */
        Builder<E> concurrency(int keys);

        /**
         * Runs loads and handlers on this executor instead of the cluster's. It needs {@link #concurrency} threads, and more if
         * handlers wait for other keys. The cluster's default executor may grow by four times that number for each type.
         */
        Builder<E> executor(Executor executor);

        /** See {@link dev.hearsay.api.partition.Partitions.Builder#failoverDelay}. Default: 15 s. */
        Builder<E> failoverDelay(Duration delay);

        /**
         * Makes this member an owner of the type's keys. Handlers may run before this method returns.
         *
         * @throws IllegalStateException if there is no handler, or the member is closed, has built this type already, or has
         *     no room for the type's name in {@link dev.hearsay.api.partition.Partitions#HOLDS_TAG}
         */
        Entities<E> build();
    }
}
