package dev.hearsay.net.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.HearsayException;
import dev.hearsay.net.NetCluster;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.Serving;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The library's probe address, on the JDK's HTTP server. It has its own threads, so that a busy application cannot fail a
 * probe. They are daemons, and end with the member.
 */
public final class ProbeServer {
    private static final String TEXT = "text/plain; charset=utf-8";

    /** The JDK's server reads a request on one of these threads. It closes a connection that finds none. */
    private static final int MAX_REQUESTS = 64;

    /** A client that stalls loses its connection after this time, and so frees its thread. */
    private static final int REQUEST_SECONDS = 10;

    private final HttpServer server;
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, MAX_REQUESTS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "hearsay-probes");
                thread.setDaemon(true);
                return thread;
            });

    /** Null until the member has its seeds, because it looks ready before that. */
    private volatile @Nullable Answers answers;

    private record Answers(Probes probes, PrometheusText metrics) {}

    private ProbeServer(HttpServer server) {
        this.server = server;
    }

    /**
     * Listens, then starts a member, and answers for it until it has closed.
     *
     * @throws HearsayException if the address cannot be resolved or bound
     */
    public static NetCluster around(HostPort address, boolean sharesState, Supplier<NetCluster> start) {
        ProbeServer probes = listen(address);
        try {
            NetCluster cluster = start.get();
            probes.answerFor(cluster, sharesState);
            return cluster;
        } catch (RuntimeException e) {
            probes.close();
            throw e;
        }
    }

    private static ProbeServer listen(HostPort address) {
        HttpServer server;
        try {
            server = HttpServer.create(address.resolved(), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new HearsayException("cannot listen for probes on " + address + ": " + e.getMessage(), e);
        }
        ProbeServer probes = new ProbeServer(server);
        server.createContext("/", probes::route);
        server.setExecutor(probes::runBriefly);
        // The server's own thread is a daemon if the one that starts it is.
        CompletableFuture.runAsync(server::start, probes.threads).join();
        return probes;
    }

    private void answerFor(NetCluster cluster, boolean sharesState) {
        NodeLifecycle lifecycle = cluster.feature(NodeLifecycle.class);
        // Begins a voter's wait, even if the application never asks.
        var _ = cluster.ready();
        answers = new Answers(new Probes(cluster, () -> awaited(lifecycle)), new PrometheusText(cluster, sharesState));
        cluster.beforeFree(this::close);
    }

    private static String awaited(NodeLifecycle lifecycle) {
        if (lifecycle.obstacle() != null) {
            // The full reason names seeds.
            return "this member cannot join its cluster: see its log";
        }
        String reason = lifecycle.phase().arriving() ? "this member is still joining its cluster" : lifecycle.reason();
        return reason.isEmpty() && lifecycle.serving().state() != Serving.State.READY
                ? "the application accepts no traffic"
                : reason;
    }

    private void runBriefly(Runnable exchange) {
        Future<?> running = threads.submit(exchange);
        CompletableFuture.delayedExecutor(REQUEST_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> running.cancel(true));
    }

    private void route(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().matches("GET|HEAD")) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, 405, TEXT, "use GET\n");
                return;
            }
            Answers member = answers;
            if (member == null) {
                answer(exchange, "the member is starting");
                return;
            }
            switch (exchange.getRequestURI().getPath()) {
                case "/livez" -> answer(exchange, member.probes().notLive());
                case "/readyz" -> answer(exchange, member.probes().notReady());
                case "/metrics" ->
                    send(
                            exchange,
                            200,
                            PrometheusText.CONTENT_TYPE,
                            member.metrics().scrape());
                default -> send(exchange, 404, TEXT, "this address has only /livez, /readyz and /metrics\n");
            }
        }
    }

    private static void answer(HttpExchange exchange, String whyNot) throws IOException {
        send(exchange, Probes.status(whyNot), TEXT, Probes.text(whyNot));
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.getResponseHeaders().set("Content-Type", type);
        // On a reused connection, Nagle's algorithm would hold the body back for 40 ms.
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, head ? -1 : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
    }

    private void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
