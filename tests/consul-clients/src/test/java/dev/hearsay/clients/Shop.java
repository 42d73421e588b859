package dev.hearsay.clients;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.agent.AgentProcess;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** Two agents, and the web servers that they check. Clients talk only to the front agent. */
final class Shop implements AutoCloseable {
    // Prometheus's configurations have the front agent's addresses, too.
    static final String FRONT = "127.85.0.1";
    static final String BACK = "127.85.0.2";
    static final int CONSUL_PORT = 18500;
    private static final int HTTP_PORT = 18080;

    private final Map<String, AgentProcess> agents = new LinkedHashMap<>();
    private final List<HttpServer> servers = new ArrayList<>();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    void startFront() throws IOException {
        start("front", FRONT, "-http-addr=" + FRONT + ":" + HTTP_PORT);
    }

    void startBack() throws IOException {
        start("back", BACK, "-join=" + FRONT);
    }

    private void start(String name, String host, String flag) throws IOException {
        agents.put(host, AgentProcess.startHearsay(name, host, "-consul-addr=" + host + ":" + CONSUL_PORT, flag));
        Await.until(
                name + " answers as Consul",
                Duration.ofMinutes(1),
                () -> instances(host, "web").isArray());
    }

    /** Starts a web server on a new port, and registers it. Returns it as {@link Client#sees} does. */
    String deploy(String host, String id, String version) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(host, 0), 0);
        servers.add(server);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(failing.contains(id) ? 503 : 200, -1);
            exchange.close();
        });
        server.start();
        int port = server.getAddress().getPort();
        Map<String, String> check = Map.of("HTTP", "http://" + host + ":" + port, "Interval", "500ms");
        Http.put(
                host + ":" + CONSUL_PORT + "/v1/agent/service/register",
                Map.of("Name", "web", "ID", id, "Port", port, "Meta", Map.of("version", version), "Check", check));
        return id + "@" + host + ":" + port + "/" + version;
    }

    /** That instance answers with 503 from here on. */
    void fail(String id) {
        failing.add(id);
    }

    void kill(String host) throws InterruptedException {
        agents.get(host).kill();
    }

    /** The instances of a service, healthy or not, as the agent on that host knows them. */
    JsonNode instances(String host, String service) throws IOException {
        return Http.get(host + ":" + CONSUL_PORT + "/v1/health/service/" + service);
    }

    @Override
    public void close() {
        agents.values().forEach(AgentProcess::close);
        servers.forEach(server -> server.stop(0));
    }
}
