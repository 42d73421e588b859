package dev.hearsay.agent.http;

import dev.hearsay.agent.FakeCluster;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.State;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A server on a free loopback port, and somebody who asks it. */
public final class Site implements AutoCloseable {
    public static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    public final FakeCluster cluster;
    public final FakeHost host;
    public final HttpServer server;
    public final HttpClient client = HttpClient.newHttpClient();

    /**
     * An answer.
     *
     * @param json the body as JSON
     */
    public record Answer(HttpResponse<String> response, JsonNode json) {
        public int status() {
            return response.statusCode();
        }

        public String error() {
            return json.at("/error/code").asString();
        }

        public String message() {
            return json.at("/error/message").asString();
        }

        public String header(String name) {
            return response.headers().firstValue(name).orElse("");
        }
    }

    /** In front of the cluster of the captured sessions. */
    public Site() throws IOException {
        this(HttpLimits.DEFAULTS);
    }

    public Site(HttpLimits limits) throws IOException {
        this(FakeCluster.captured(), limits);
    }

    /** In front of a cluster that shares that state. */
    public Site(State state, HttpLimits limits) throws IOException {
        this(sharing(state), limits);
    }

    private static FakeCluster sharing(State state) {
        FakeCluster cluster = FakeCluster.captured();
        cluster.state = state;
        return cluster;
    }

    private Site(FakeCluster cluster, HttpLimits limits) throws IOException {
        this.cluster = cluster;
        this.host = new FakeHost(cluster);
        this.server = start(cluster, host, limits);
    }

    public static HttpServer start(Cluster cluster, RunningAgent host, HttpLimits limits) throws IOException {
        return HttpServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), cluster, host, limits);
    }

    /** What it answers. */
    public static List<Route> routes(HttpServer server) {
        return server.table().routes();
    }

    public HttpRequest.Builder request(String path) {
        return request(server, path);
    }

    public static HttpRequest.Builder request(HttpServer server, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + HostPort.of(server.address()) + path))
                .timeout(PATIENCE);
    }

    public Answer get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    public Answer post(String path, String json) throws IOException, InterruptedException {
        return send(with(request(path), "POST", json));
    }

    public static HttpRequest.Builder with(HttpRequest.Builder request, String method, String json) {
        return request.header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
    }

    public Answer send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(response, JSON.readTree(response.body()));
    }

    /** What the server says to these bytes, until it closes the connection or has said a line that begins so. */
    String raw(String request) throws IOException {
        try (Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The lines of {@code /metrics}. */
    public String metrics() throws IOException, InterruptedException {
        return client.send(request("/metrics").build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Override
    public void close() {
        server.close();
    }
}
