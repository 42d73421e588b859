package dev.hearsay.agent.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.consul.http.ConsulJson;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.service.AgentServices;
import dev.hearsay.agent.service.ScriptChecks;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A real node with Consul's interface, and a client that can send any request. */
final class ConsulSite implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 30_000;

    final Cluster cluster;
    final AtomicReference<String> token = new AtomicReference<>("");
    final AtomicBoolean ready = new AtomicBoolean(true);
    /** What a reload finds. */
    final AtomicReference<List<String>> mistakes = new AtomicReference<>(List.of());

    private final AgentServices services;
    final ConsulServer server;

    ConsulSite(String name) throws IOException {
        this(name, false);
    }

    ConsulSite(String name, boolean allowConsistent) throws IOException {
        this(name, allowConsistent, HttpSecurity.NONE);
    }

    ConsulSite(String name, boolean allowConsistent, HttpSecurity security) throws IOException {
        this(name, allowConsistent, security, Confirm.AUTO);
    }

    ConsulSite(String name, boolean allowConsistent, HttpSecurity security, Confirm confirm) throws IOException {
        this(Hearsay.builder().name(name).tag("zone", name), allowConsistent, security, confirm);
    }

    ConsulSite(Hearsay.Builder member, boolean allowConsistent, HttpSecurity security, Confirm confirm)
            throws IOException {
        cluster = member.bind("127.0.0.1", 0).start();
        services = new AgentServices(cluster, null, ScriptChecks.OFF);
        server = ConsulServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                cluster,
                new ConsulHost(
                        "dc1",
                        services,
                        new Tokens(token::get, () -> "", security),
                        ready::get,
                        allowConsistent,
                        confirm,
                        mistakes::get));
    }

    record Answer(int status, String head, String body) {
        static Answer read(Socket socket) throws IOException {
            try (socket) {
                String[] parts = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
                return new Answer(Integer.parseInt(parts[0].substring(9, 12)), parts[0], parts[1]);
            }
        }

        long index() {
            Matcher header = Pattern.compile("X-Consul-Index: (\\d+)").matcher(head);
            assertTrue(header.find(), head);
            return Long.parseLong(header.group(1));
        }

        JsonNode json() throws IOException {
            assertEquals(200, status, body);
            return ConsulJson.MAPPER.readTree(body);
        }
    }

    Socket sendRaw(String text) throws IOException {
        Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort());
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return socket;
    }

    Socket send(String method, String path, String body, String... headers) throws IOException {
        return sendRaw(method + " /v1/" + path + " HTTP/1.1\r\nConnection: close\r\nContent-Length: "
                + body.getBytes(UTF_8).length + "\r\n"
                + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining()) + "\r\n" + body);
    }

    Answer call(String method, String path, String body, String... headers) throws IOException {
        return Answer.read(send(method, path, body, headers));
    }

    Answer get(String path) throws IOException {
        return call("GET", path, "");
    }

    /** Must succeed. Single quotes in the body stand for double quotes. */
    void put(String path, String body) throws IOException {
        Answer answer = call("PUT", path, body.replace('\'', '"'));
        assertEquals(200, answer.status(), answer.body());
    }

    /** Sends a blocking query for the next change. The path has a question mark. */
    Socket hold(String path) throws IOException {
        return send("GET", path + "&index=" + get(path).index(), "");
    }

    @Override
    public void close() {
        server.close();
        services.close();
        cluster.close();
    }
}
