package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.figures.PrometheusMetrics;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.stream.EventStreams;
import dev.hearsay.api.Cluster;

/**
 * What routes share.
 *
 * @param cluster the node they ask and command
 * @param agent the process around it
 * @param recording what the agent has heard since it started
 * @param streams writes feeds to clients
 * @param metrics what Prometheus sees
 */
public record HttpContext(
        Cluster cluster, RunningAgent agent, Recording recording, EventStreams streams, PrometheusMetrics metrics) {
    /** Makes it for one server. */
    public static HttpContext of(Cluster cluster, RunningAgent agent, Recording recording, HttpLimits limits) {
        PrometheusMetrics metrics = new PrometheusMetrics(cluster, agent::figures);
        return new HttpContext(cluster, agent, recording, new EventStreams(limits, metrics.http()), metrics);
    }
}
