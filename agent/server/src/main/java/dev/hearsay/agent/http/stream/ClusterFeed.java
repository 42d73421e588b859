package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.json.MemberBody;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.UserEvent;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Publishes member events, user events and queries to a feed. Runs on the executor of the node's listeners. */
public final class ClusterFeed implements Cluster.Listener {
    private final Feed feed;

    /**
     * Something happened to a member.
     *
     * @param at when this agent heard it
     */
    record MemberNews(
            @Field("When this agent heard it, RFC 3339") String at,

            @Field(
                    "joined, updated, suspected, refuted, failed, damped, leaving, left, reaped, name_conflict or name_lost")
            String kind,

            @Field("The member as it was just after") MemberBody member,

            @Field("Who brought it about: the accuser, or the address that claims a name; else empty")
            String by) {}

    /**
     * A user event.
     *
     * @param at when this agent heard it
     */
    record UserNews(
            @Field("When this agent heard it, RFC 3339") String at,
            @Field("What happened") String name,

            @Field(value = "The payload, if it is UTF-8", optional = true) @Nullable String payload,

            @Field("The payload in Base64") String payloadBase64,
            @Field("Its Lamport time") long time,

            @Field("Whether of several in quick succession only the last matters")
            boolean coalesce) {}

    /**
     * A query. It cannot be answered here: an event handler or a stream of the RPC does that.
     *
     * @param at when this agent heard it
     */
    record QueryNews(
            @Field("When this agent heard it, RFC 3339") String at,
            @Field("What is asked") String name,

            @Field(value = "The payload, if it is UTF-8", optional = true) @Nullable String payload,

            @Field("The payload in Base64") String payloadBase64,

            @Field("The member that asks; empty if it did not say")
            String from,

            @Field("Its Lamport time") long time) {}

    public ClusterFeed(Feed feed) {
        this.feed = feed;
    }

    @Override
    public void onEvent(MemberEvent event) {
        String kind = event.kind().name().toLowerCase(Locale.ROOT);
        publish(FeedKind.MEMBER, new MemberNews(now(), kind, MemberBody.of(event.member()), event.by()));
    }

    @Override
    public void onUserEvent(UserEvent event) {
        publish(
                FeedKind.USER,
                new UserNews(
                        now(),
                        event.name(),
                        JsonBytes.text(event.payload()),
                        JsonBytes.base64(event.payload()),
                        event.time(),
                        event.coalesce()));
    }

    @Override
    public void onQuery(IncomingQuery query) {
        publish(
                FeedKind.QUERY,
                new QueryNews(
                        now(),
                        query.name(),
                        JsonBytes.text(query.payload()),
                        JsonBytes.base64(query.payload()),
                        query.from(),
                        query.time()));
    }

    @Override
    public void onMissed(long events) {
        feed.publish(EventStreams.GAP, new EventStreams.Gap(events, "busy"));
    }

    private void publish(FeedKind kind, Record data) {
        feed.publish(kind.text(), data);
    }

    private static String now() {
        return Instant.now().toString();
    }
}
