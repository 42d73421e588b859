package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.figures.MemberChange;
import dev.hearsay.agent.http.figures.MemberHistory;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.agent.http.json.MemberBody;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.UserEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Publishes member events, user events and queries to a feed, and adds member events to the history. Runs on the
 * executor of the node's listeners.
 */
public final class ClusterFeed implements Cluster.Listener {
    private final Cluster cluster;
    private final Feed feed;
    private final MemberHistory history;

    /** Each member of the table, as it was at its last event. */
    private final Map<String, ClusterMember> known = new HashMap<>();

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
            String by,

            @Field(MemberChange.FIELD) List<String> changes) {}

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

    public ClusterFeed(Cluster cluster, Feed feed, MemberHistory history) {
        this.cluster = cluster;
        this.feed = feed;
        this.history = history;
        cluster.members().forEach(member -> known.put(member.name(), member));
    }

    @Override
    public void onEvent(MemberEvent event) {
        ClusterMember member = event.member();
        ClusterMember before = known.put(member.name(), member);
        if (event.kind() == MemberEvent.Kind.REAPED) {
            known.remove(member.name());
        }
        List<String> changes = before == null ? List.of() : MemberChange.between(before, member);
        Instant at = Instant.now();
        history.add(event, changes, at);
        String kind = event.kind().name().toLowerCase(Locale.ROOT);
        publish(FeedKind.MEMBER, new MemberNews(at.toString(), kind, MemberBody.of(member), event.by(), changes));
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
        known.keySet().removeIf(name -> cluster.member(name).isEmpty());
        feed.publish(EventStreams.GAP, new EventStreams.Gap(events, "busy"));
    }

    private void publish(FeedKind kind, Record data) {
        feed.publish(kind.text(), data);
    }

    private static String now() {
        return Instant.now().toString();
    }
}
