package dev.hearsay.agent.http;

import dev.hearsay.agent.http.figures.PrometheusMetrics;
import dev.hearsay.agent.http.routes.ProbeRoutes;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.server.JettyServer;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.http.server.RouteTable;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whoever asks whether the agent is live and ready, and its metrics; nothing else. It has threads and connections of its own,
 * so that a busy interface at the other address is no reason to restart the agent.
 */
public final class ProbeServer implements AutoCloseable {
    private static final HttpLimits LIMITS =
            new HttpLimits(0, 8192, 64, 0, 1024, Duration.ofSeconds(10), Duration.ofSeconds(10));

    private final JettyServer jetty;

    private ProbeServer(JettyServer jetty) {
        this.jetty = jetty;
    }

    /**
     * Starts to listen, and answers when this returns.
     *
     * @param at where; port 0 takes a free one, see {@link #address}
     * @param http the agent's other server, whose metrics are shown, too; null if there is none
     * @throws IOException if the address cannot be bound
     */
    public static ProbeServer start(
            InetSocketAddress at, Cluster cluster, RunningAgent agent, @Nullable HttpServer http) throws IOException {
        PrometheusMetrics metrics = http == null ? new PrometheusMetrics(cluster, agent::figures) : http.metrics();
        List<Route> routes = new ArrayList<>(new ProbeRoutes(cluster, agent).routes());
        routes.add(metrics.route());
        RouteTable table = new RouteTable(routes);
        return new ProbeServer(JettyServer.startOpen(
                at,
                LIMITS,
                new JettyServer.Content(
                        config -> table.addTo(config, LIMITS),
                        asked -> table.allowed(asked.path()),
                        asked -> true,
                        "/livez, /readyz and /metrics")));
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return jetty.address();
    }

    /** Closes every connection and stops listening. */
    @Override
    public void close() {
        jetty.close();
    }
}
