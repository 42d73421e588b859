package dev.hearsay.gossipsub;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A topic that a peer has joined. From the first {@code publish} or {@code subscribe} until {@link #close()}, the peer
 * receives, validates and forwards its messages. Messages arrive at most once while their id is remembered, in no promised order, and
 * a missed one goes unnoticed. Thread-safe.
 */
public interface PeerTopic extends AutoCloseable {
    /** The most bytes of UTF-8 in a name. */
    int MAX_NAME_BYTES = 255;

    /** Returns the name. */
    String name();

    /**
     * Publishes a copy of the data, which must pass this peer's own validator. If no neighbor subscribes yet, as right
     * after the start, the message waits for one. The future completes when the message has been written to a
     * subscriber's connection, or is known to have been there; GossipSub has no acknowledgements.
     *
     * <p>The future fails with a {@link PeerException} if no neighbor took the message within the
     * {@linkplain Builder#publishTimeout timeout}, the validator did not accept it, its id has been seen before, or too
     * many messages are waiting. Canceling the future does not recall the message.
     *
     * @throws IllegalArgumentException if the message would exceed {@link Peer.Builder#maxMessageBytes}
     */
    CompletableFuture<MessageId> publish(byte[] data);

    /** Publishes the text in UTF-8. See {@link #publish(byte[])}. */
    default CompletableFuture<MessageId> publish(String text) {
        return publish(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Delivers accepted messages, including this peer's own. The
     * listener is called off the event loop, one message at a time. If it falls too far
     * behind, it misses messages, which are counted and logged.
     *
     * @throws IllegalStateException if the topic or the peer is closed
     */
    Subscription subscribe(Consumer<PeerMessage> listener);

    /** Leaves the topic: ends its subscriptions and fails its waiting messages. The name can then be joined again. */
    @Override
    void close();

    /** Ends a subscription when closed. */
    interface Subscription extends AutoCloseable {
        @Override
        void close();
    }

    /** The rules of a topic. All its peers must agree on signing, ids and what to reject. Not thread-safe. */
    interface Builder {
        /**
         * Sends and accepts only messages without author, sequence number and signature (StrictNoSign). By default all
         * three are required (StrictSign).
         */
        Builder unsigned(MessageIds ids);

        /**
         * Sets the ids of messages. The default is the author's id followed by the sequence number, and works with the
         * defaults of Go, JavaScript and Rust.
         */
        Builder ids(MessageIds ids);

        /**
         * Sets the usual rate of the whole topic, from which scoring is derived. With it, a mesh neighbor that
         * delivers far too little loses its place. Without it, silence costs nothing. Leave it unset on a topic with few
         * publishers, where honest connections carry messages in one direction only.
         *
         * @throws IllegalArgumentException unless the rate is positive and finite
         */
        Builder expectPerSecond(double messages);

        /**
         * Sets the validator, which sees each message once, after the check of its signature. It is called off the
         * event loop, one message at a time. An exception or a timeout counts as {@link Verdict#IGNORE}. By default
         * every message is accepted.
         */
        Builder validate(Function<PeerMessage, Verdict> validator);

        /** Like {@link #validate}, for a validator that waits for something: many verdicts can be pending at once. */
        Builder validateAsync(Function<PeerMessage, ? extends CompletionStage<Verdict>> validator);

        /**
         * Sets how long a verdict may take. The default is 5 seconds. Time behind earlier messages does not count
         * while those get their verdicts, up to a minute in all.
         *
         * @throws IllegalArgumentException unless it is positive and at most a minute
         */
        Builder validationTimeout(Duration timeout);

        /**
         * Sets how long an accepted message of this peer waits for a neighbor to take it. The default is 10 seconds.
         * Time behind earlier messages does not count while those are being taken.
         *
         * @throws IllegalArgumentException unless it is positive and at most a day
         */
        Builder publishTimeout(Duration timeout);

        /**
         * Joins the topic. Others learn of that with the first publish or subscription, so a listener misses nothing.
         *
         * @throws IllegalStateException if the peer has joined this topic already or is closed, or
         *     if the topic is unsigned and its ids need an author
         */
        PeerTopic join();
    }
}
