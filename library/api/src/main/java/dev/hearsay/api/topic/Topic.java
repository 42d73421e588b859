package dev.hearsay.api.topic;

import dev.hearsay.api.Cluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A named channel from any member to all that subscribe. Each listener gets each message once and in its publisher's
 * order, or hears of a {@link Gap}.
 *
 * <pre>{@code
 * Topic<String> orders = cluster.topic("orders", Codec.TEXT);
 * orders.subscribe(message -> System.out.println(message.publisher() + ": " + message.payload()));
 * orders.publish("order 17 is paid").join();
 * }</pre>
 *
 * <p>Messages are kept in memory only. If a publisher crashes, the listeners that have heard from it get an empty
 * {@link Gap}. A listener that is cut off can miss a process's first messages without a gap, if that process crashes, or
 * stops over an hour before the listener returns. Thread-safe.
 *
 * @param <T> the type of the payload
 */
public interface Topic<T> {
    /** The most bytes in a message: 1 MiB. */
    int MAX_BYTES = 1 << 20;

    /** The most bytes of UTF-8 in a name. */
    int MAX_NAME_BYTES = 255;

    /** The most messages of one publisher that a late subscriber can get. */
    int MAX_HISTORY = 100;

    /** The most payload bytes in those: 4 MiB. */
    int MAX_HISTORY_BYTES = 4 << 20;

    /** The most open subscriptions of a member with a tiny heap. A member may have 32 for each MiB, up to 16,384. */
    int MAX_SUBSCRIPTIONS = 1024;

    /** Returns the name. */
    String name();

    /**
     * Publishes a copy of the payload. The future completes when another subscriber has the message, or when no other
     * subscriber is alive. It never waits for a listener, and cancelling it does not recall the message.
     *
     * <p>The future fails with {@link java.util.concurrent.TimeoutException} after
     * {@link dev.hearsay.api.message.MessageConfig#timeout()}: the message may still arrive. That time is up to 30 s
     * longer while this member joins or a subscriber catches up, and shorter during a shutdown. Like the timeout of a
     * {@linkplain dev.hearsay.api.State write}, it does not run while this member looks for its cluster.
     *
     * <p>The future fails with {@link dev.hearsay.api.message.OverloadedException} if too many bytes are unconfirmed or
     * too many topics are in use: nothing was published. It fails with {@link IllegalStateException} once the member
     * hands off its shared state or is closed.
     *
     * @throws IllegalArgumentException if the payload has more than {@value #MAX_BYTES} bytes
     */
    CompletableFuture<Void> publish(T payload);

    /** Subscribes without history. See {@link #subscribe(int, TopicListener)}. */
    default Cluster.Subscription subscribe(TopicListener<T> listener) {
        return subscribe(0, listener);
    }

    /**
     * Delivers all messages published after this call, including this member's own, until the subscription is closed.
     * Messages that are still under way may arrive too.
     *
     * @param last how many earlier messages of each publisher come first, as far as they are kept
     * @throws IllegalArgumentException if {@code last} is not 0 to {@value #MAX_HISTORY}
     * @throws IllegalStateException if the member {@linkplain Cluster#closed has stopped}, or has {@linkplain #MAX_SUBSCRIPTIONS too many} subscriptions
     */
    Cluster.Subscription subscribe(int last, TopicListener<T> listener);

    /** Completes with the sorted names of the live members that are known to subscribe. */
    CompletableFuture<List<String>> subscribers();
}
