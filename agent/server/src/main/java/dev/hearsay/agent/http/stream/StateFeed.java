package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateListener;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Bytes;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Publishes changes of shared state to a {@link Feed} of their own, so that a burst of writes cannot push out member events. It
 * begins with its first reader, and costs nothing before. Thread-safe.
 */
public final class StateFeed implements AutoCloseable {
    /** Longer values are left out of events, which bounds the feed's memory. A guess. */
    static final int LONGEST_VALUE = 1024;

    /** The name of the event that reports the progress of a full fetch. */
    public static final String PROGRESS = "progress";

    private final Feed feed;
    private Cluster.@Nullable Subscription subscription;
    private boolean closed;

    /** A change. */
    record StateNews(
            @Field("When this agent heard it, RFC 3339") String at,
            @Field("fact, map, set, counter or register") String type,
            @Field("Its name; of a fact, the member's") String collection,

            @Field(value = "The key or element, if it is UTF-8; empty for counters and registers", optional = true)
            @Nullable String key,

            @Field("The key or element in Base64") String keyBase64,
            @Field("Whether it is gone") boolean deleted,

            @Field("How long the value is, in bytes; 0 if it is gone, for elements of sets, and for counters")
            int bytes,

            @Field(value = "The value, if it is UTF-8 and at most 1,024 bytes long", optional = true) @Nullable String value,

            @Field(value = "The value in Base64, if it is at most 1,024 bytes long", optional = true) @Nullable String valueBase64,

            @Field(value = "Of a counter: what all have counted", optional = true) @Nullable Long count,

            @Field("When it was written, by the clock of whoever did, RFC 3339")
            String written,

            @Field("Whether this agent has written it") boolean own) {}

    /** The progress of a full fetch from another member. */
    public record ProgressNews(
            @Field("How many entries have come") int entries,
            @Field("Of how many") int total,
            @Field("Whether all are there") boolean complete) {}

    public StateFeed(String epoch) {
        this.feed = new Feed(epoch);
    }

    /** Begins the feed if necessary, and returns it. */
    public synchronized Feed open(State state) {
        if (subscription == null && !closed) {
            subscription = state.watch(new Publisher(feed, state));
        }
        return feed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (subscription != null) {
            subscription.close();
        }
        feed.end();
    }

    /** Publishes each change to the feed. */
    private record Publisher(Feed feed, State state) implements StateListener {
        @Override
        public void onChange(StateChange change) {
            Bytes after = change.after();
            boolean counter = change.type() == StateType.COUNTER;
            boolean valued = after != null && !counter && change.type() != StateType.SET;
            Bytes told = valued && after != null && after.length() <= LONGEST_VALUE ? after : null;
            StateNews news = new StateNews(
                    Instant.now().toString(),
                    change.type().text(),
                    change.collection(),
                    JsonBytes.text(change.key()),
                    JsonBytes.base64(change.key()),
                    after == null,
                    valued && after != null ? after.length() : 0,
                    told == null ? null : JsonBytes.text(told),
                    told == null ? null : JsonBytes.base64(told),
                    counter ? state.counter(change.collection()).value() : null,
                    change.written().toString(),
                    change.own());
            feed.publish(FeedKind.STATE.text(), about(change.type().text(), change.collection()), news);
        }

        @Override
        public void onProgress(int entries, int total, boolean complete) {
            feed.publish(PROGRESS, new ProgressNews(entries, total, complete));
        }

        @Override
        public void onGap(long dropped) {
            feed.publish(EventStreams.GAP, new EventStreams.Gap(dropped, "busy"));
        }
    }

    /** Returns the subject of a collection's events. */
    public static String about(String type, String collection) {
        return type + "/" + collection;
    }
}
