package dev.hearsay.agent.http;

import dev.hearsay.agent.http.figures.PrometheusMetrics;
import dev.hearsay.agent.http.routes.ProbeRoutes;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.agent.http.server.Dispatcher;
import dev.hearsay.agent.http.server.HttpLimits;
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
 * Answers {@code /livez}, {@code /readyz} and {@code /metrics} without a token. It has its own threads and connections, so load
 * on the main address cannot fail a probe and get the agent restarted.
 */
public final class ProbeServer {
    private static final HttpLimits LIMITS =
            new HttpLimits(0, 8192, 64, 0, 1024, Duration.ofSeconds(10), Duration.ofSeconds(10));

    private ProbeServer() {}

    /**
     * Starts to listen, and answers when this returns.
     *
     * @param at where; port 0 takes a free one, see {@link Dispatcher#address}
     * @param http the agent's other server, whose metrics are shown, too; null if there is none
     * @throws IOException if the address cannot be bound
     */
    public static Dispatcher start(InetSocketAddress at, Cluster cluster, RunningAgent agent, @Nullable HttpServer http)
            throws IOException {
        PrometheusMetrics metrics = http == null ? new PrometheusMetrics(cluster, agent::figures) : http.metrics();
        List<Route> routes = new ArrayList<>(new ProbeRoutes(cluster, agent, false).routes());
        routes.add(metrics.route());
        metrics.load();
        RouteTable table = new RouteTable(routes, null, "/livez, /readyz and /metrics");
        return Dispatcher.startOpen(at, LIMITS, table);
    }
}
