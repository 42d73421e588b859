package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.figures.FigureSampler;
import dev.hearsay.agent.http.figures.MemberHistory;
import dev.hearsay.agent.http.figures.PrometheusMetrics;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.stream.EventStreams;
import dev.hearsay.agent.http.stream.Feed;
import dev.hearsay.agent.http.stream.ServiceFeed;
import dev.hearsay.agent.http.stream.StateFeed;
import dev.hearsay.api.Cluster;

/**
 * What routes share.
 *
 * @param cluster the node they ask and command
 * @param agent the process around it
 * @param feed what {@code /v1/stream} tells of members, user events and queries
 * @param stateFeed what it tells of shared state
 * @param serviceFeed what it tells of services
 * @param figureFeed what it tells of the agent's metrics
 * @param sampler the agent's metrics over the last minutes
 * @param history what the agent heard of each member
 * @param streams writes feeds to clients
 * @param metrics what Prometheus sees
 */
public record HttpContext(
        Cluster cluster,
        RunningAgent agent,
        Feed feed,
        StateFeed stateFeed,
        ServiceFeed serviceFeed,
        Feed figureFeed,
        FigureSampler sampler,
        MemberHistory history,
        EventStreams streams,
        PrometheusMetrics metrics) {
    /** Makes it for one server. */
    public static HttpContext of(Cluster cluster, RunningAgent agent, Recording recording, HttpLimits limits) {
        PrometheusMetrics metrics = new PrometheusMetrics(cluster, agent::figures);
        return new HttpContext(
                cluster,
                agent,
                recording.feed(),
                recording.stateFeed(),
                recording.serviceFeed(),
                recording.figureFeed(),
                recording.sampler(),
                recording.history(),
                new EventStreams(limits, metrics.http()),
                metrics);
    }
}
