package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.figures.FigureSampler;
import dev.hearsay.agent.http.figures.MemberHistory;
import dev.hearsay.agent.http.stream.Feed;
import dev.hearsay.agent.http.stream.FeedKind;
import dev.hearsay.agent.http.stream.PacketFeed;
import dev.hearsay.agent.http.stream.ServiceFeed;
import dev.hearsay.agent.http.stream.StateFeed;
import dev.hearsay.api.Cluster;

/**
 * The parts of {@link HttpContext} that exist from the agent's start, so that the first client can see the past.
 *
 * @param feed what {@code /v1/stream} tells of members, user events and queries
 * @param stateFeed what it tells of shared state
 * @param serviceFeed what it tells of services
 * @param packetFeed what it tells of packets
 * @param figureFeed what it tells of the agent's metrics
 * @param sampler the agent's metrics over the last minutes
 * @param history what the agent heard of each member
 */
public record Recording(
        Feed feed,
        StateFeed stateFeed,
        ServiceFeed serviceFeed,
        PacketFeed packetFeed,
        Feed figureFeed,
        FigureSampler sampler,
        MemberHistory history)
        implements AutoCloseable {
    /** How many samples a client that reconnects is sent. One that missed more reads them all. */
    private static final int FIGURES_TOLD = 64;

    /** Makes it for one server; nothing begins yet. */
    public static Recording of(Cluster cluster) {
        String epoch = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        Feed figures = new Feed(epoch + ".figures", FIGURES_TOLD);
        String kind = FeedKind.FIGURES.text();
        return new Recording(
                new Feed(epoch),
                new StateFeed(epoch + ".state"),
                new ServiceFeed(epoch + ".service"),
                new PacketFeed(epoch + ".packet"),
                figures,
                new FigureSampler(cluster, sample -> figures.publishLazily(kind, sample)),
                new MemberHistory());
    }

    /** Ends all feeds. */
    @Override
    public void close() {
        feed.end();
        stateFeed.close();
        serviceFeed.close();
        packetFeed.feed().end();
        figureFeed.end();
    }
}
