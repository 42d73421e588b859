package dev.hearsay.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.agent.AgentProcess;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Service;
import dev.hearsay.net.Await;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * HAProxy and nginx with the manual's configurations, and {@code dig}, follow a service through an agent. The web servers outlive their
 * members, so only DNS can take one out.
 */
@Tag("slow")
class ProxiesTest {
    private static final String GATEWAY = "127.0.53.11";
    private static final String FIRST = "127.0.53.12";
    private static final String SECOND = "127.0.53.13";
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : started) {
            part.close();
        }
    }

    @Test
    void eachFindsAnInstanceFollowsAChangeAndDropsAKilledOne(@TempDir Path folder) throws Exception {
        String haproxy = Programs.find("haproxy");
        String nginx = Programs.find("nginx");
        Programs.find("dig");
        serve(FIRST);
        serve(SECOND);
        AgentProcess gateway = AgentProcess.startHearsay("gateway", GATEWAY, "-dns-addr=" + GATEWAY + ":8600");
        started.push(gateway);
        Cluster first = Hearsay.builder().name("first").bind(FIRST, 7946).start();
        started.push(first);
        first.join(GATEWAY).get();
        first.services().register(Service.of("web", 9000)).get();
        run(
                haproxy,
                "-db",
                "-q",
                "-f",
                Files.writeString(folder.resolve("haproxy.cfg"), fromManual("haproxy"))
                        .toString());
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; error_log stderr crit;
                events {}
                http {
                    access_log off;
                    client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                    %s
                }
                """.formatted(fromManual("nginx")));
        run(nginx, "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr");
        allSee(Set.of(FIRST));

        Path service =
                Files.writeString(folder.resolve("web.json"), "{\"service\": {\"name\": \"web\", \"port\": 9000}}");
        AgentProcess second =
                AgentProcess.startHearsay("second", SECOND, "-join=" + GATEWAY, "-config-file=" + service);
        started.push(second);
        allSee(Set.of(FIRST, SECOND));

        second.kill();
        allSee(Set.of(FIRST));
        assertTrue(Long.parseLong(gateway.figure("agent", "dns_queries")) > 0);
        assertEquals("0", gateway.figure("agent", "dns_malformed"));
    }

    private static void allSee(Set<String> hosts) {
        InetSocketAddress dns = new HostPort(GATEWAY, 8600).resolved();
        Await.until("HAProxy calls " + hosts, BOUND, () -> hosts.equals(calledThrough(8080)));
        Await.until("nginx calls " + hosts, BOUND, () -> hosts.equals(calledThrough(8081)));
        Await.until(
                "dig shows " + hosts,
                BOUND,
                () -> hosts.equals(
                        Programs.dig(dns, "web.service.consul +short").lines().collect(Collectors.toSet())));
    }

    /** nginx picks at random, so it takes many calls to show that an instance gets none. */
    private static Set<String> calledThrough(int port) throws IOException {
        Set<String> hosts = new LinkedHashSet<>();
        for (int i = 0; i < 24; i++) {
            HttpURLConnection call = (HttpURLConnection)
                    URI.create("http://" + GATEWAY + ":" + port).toURL().openConnection(Proxy.NO_PROXY);
            call.setReadTimeout(10_000);
            call.getInputStream().close();
            hosts.add(call.getHeaderField("Instance"));
        }
        return hosts;
    }

    private static String fromManual(String language) throws IOException {
        Matcher block = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../../docs/reference/dns.md")));
        assertTrue(block.find(), "the manual has a configuration for " + language);
        return block.group(1).replace("127.0.0.1", GATEWAY);
    }

    private void serve(String host) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(host, 9000), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Instance", host);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        started.push(() -> server.stop(0));
    }

    private void run(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        started.push(() -> process.destroyForcibly().waitFor());
    }
}
