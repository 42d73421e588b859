package dev.hearsay.agent.http;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.http.figures.PrometheusMetrics;
import dev.hearsay.agent.http.routes.AllRoutes;
import dev.hearsay.agent.http.routes.HttpContext;
import dev.hearsay.agent.http.routes.JoinCheck;
import dev.hearsay.agent.http.routes.Recording;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.agent.http.server.AccessRules;
import dev.hearsay.agent.http.server.Dispatcher;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.server.HttpListener;
import dev.hearsay.agent.http.server.Pages;
import dev.hearsay.agent.http.server.RouteTable;
import dev.hearsay.agent.http.stream.ClusterFeed;
import dev.hearsay.api.Cluster;
import dev.hearsay.web.Site;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the agent's own API and its dashboard. {@link #start} binds the address and begins to record events. Many agents are
 * never asked, so on loopback the routes and their classes load with the first connection. On other addresses they load at
 * once, because probes and scrapers have short timeouts.
 */
public final class HttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    /** How long closing waits for running requests. A guess. */
    private static final long STOP_MILLIS = 1000;

    private final ServerSocketChannel socket;
    private final InetSocketAddress address;
    private final Cluster cluster;
    private final RunningAgent agent;
    private final HttpLimits limits;
    private final @Nullable FirstConnection first;
    private final Recording recording;
    private final List<Cluster.Subscription> subscriptions;

    private @Nullable HttpContext context;
    private @Nullable Dispatcher dispatcher;
    private boolean closed;

    private HttpServer(ServerSocketChannel socket, Cluster cluster, RunningAgent agent, HttpLimits limits)
            throws IOException {
        this.socket = socket;
        this.address = (InetSocketAddress) socket.getLocalAddress();
        this.cluster = cluster;
        this.agent = agent;
        this.limits = limits;
        this.first = address.getAddress().isLoopbackAddress() ? new FirstConnection(socket) : null;
        this.recording = Recording.of(cluster);
        this.subscriptions = List.of(
                cluster.listen(new ClusterFeed(cluster, recording.feed(), recording.history())),
                cluster.listen(recording.sampler()),
                agent.readEachSecond(recording.sampler()::onReading));
    }

    /**
     * Starts to listen.
     *
     * @param at where; port 0 takes a free one, see {@link #address}
     * @throws IOException if the address cannot be bound
     */
    public static HttpServer start(InetSocketAddress at, Cluster cluster, RunningAgent agent) throws IOException {
        return start(at, cluster, agent, HttpLimits.DEFAULTS);
    }

    static HttpServer start(InetSocketAddress at, Cluster cluster, RunningAgent agent, HttpLimits limits)
            throws IOException {
        HttpServer server = new HttpServer(HttpListener.bind(at, limits.connections()), cluster, agent, limits);
        DaemonThreads.start("http-start", server::serve);
        return server;
    }

    public InetSocketAddress address() {
        return address;
    }

    PrometheusMetrics metrics() {
        return context().metrics();
    }

    RouteTable table() {
        return new RouteTable(
                JoinCheck.apply(AllRoutes.of(context()), agent), Pages.dashboard(new Site()), "/v1/openapi.json");
    }

    private synchronized HttpContext context() {
        if (context == null) {
            context = HttpContext.of(cluster, agent, recording, limits);
        }
        return context;
    }

    /** Ends all streams, waits a moment for other requests under way, stops listening and closes every connection. */
    @Override
    public synchronized void close() {
        subscriptions.forEach(Cluster.Subscription::close);
        recording.close();
        closed = true;
        if (dispatcher != null) {
            dispatcher.awaitIdle(STOP_MILLIS);
            dispatcher.close();
            return;
        }
        try (socket) {
            if (first != null) {
                first.abandon();
            }
        } catch (IOException e) {
            LOG.debug("closing the HTTP listener", e);
        }
    }

    private synchronized void dispatch() {
        if (!closed) {
            dispatcher = Dispatcher.start(
                    socket, limits, metrics().http(), new AccessRules(address, agent.tokens()), table());
        }
    }

    private void serve() {
        try {
            if (first == null) {
                metrics().load();
                dispatch();
            } else if (first.await()) {
                dispatch();
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            LOG.error("The HTTP server does not start", e);
            agent.failed("The HTTP server does not start: " + e.getMessage());
        }
    }
}
