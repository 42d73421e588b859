package dev.hearsay.agent.http.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.http.FakeHost;
import dev.hearsay.agent.http.ProbeServer;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.server.Dispatcher;
import dev.hearsay.api.Admission;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.Config;
import dev.hearsay.net.Await;
import dev.hearsay.net.HearsayRuntime;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What whoever probes an agent is told, at the address of everything and at that of probes, which tells nothing else. */
@Tag("slow")
class ProbesTest {
    private final HttpClient client = HttpClient.newHttpClient();
    private Site site;
    private Dispatcher probes;

    @BeforeEach
    void start() throws IOException {
        site = new Site();
        site.host.token = "a-token-of-this-test";
        probes = ProbeServer.start(anywhere(), site.cluster, site.host, site.server);
    }

    @AfterEach
    void stop() {
        probes.close();
        site.close();
    }

    @Test
    void aPersonReadsTextAndAProgramJsonAndNeitherNeedsAToken() throws Exception {
        for (InetSocketAddress at : List.of(site.server.address(), probes.address())) {
            for (String path : List.of("/livez", "/readyz")) {
                HttpResponse<String> text = ask(at, path, "GET", "*/*");
                assertEquals(200, text.statusCode());
                assertEquals("ok\n", text.body());
                assertEquals(
                        Site.JSON.readTree("{\"ok\":true,\"reason\":\"\"}"),
                        Site.JSON.readTree(
                                ask(at, path, "GET", "application/json").body()));
                HttpResponse<String> head = ask(at, path, "HEAD", "*/*");
                assertEquals(200, head.statusCode());
                assertEquals("", head.body());
            }
        }
        assertEquals(401, ask(site.server.address(), "/metrics", "GET", "*/*").statusCode());
        assertEquals(
                401, ask(site.server.address(), "/livez/", "GET", "*/*").statusCode(), "another way to write a path");
    }

    @Test
    void aStuckLoopIsNeitherLiveNorReadyAndTheAnswerSaysSo() throws Exception {
        site.cluster.stuck = true;
        for (String path : List.of("/livez", "/readyz")) {
            HttpResponse<String> answer = ask(path, "GET");
            assertEquals(503, answer.statusCode());
            assertEquals("the member's event loop has not answered within 800 ms\n", answer.body());
        }
    }

    @Test
    void anAgentThatIsNotReadyIsLiveAndSaysWhyNot() throws Exception {
        site.host.notReady = "the agent is shutting down";
        assertEquals(200, ask("/livez", "GET").statusCode());
        assertEquals(503, ask("/readyz", "GET").statusCode());
        assertEquals("the agent is shutting down\n", ask("/readyz", "GET").body());
        assertEquals(503, ask("/readyz", "HEAD").statusCode());
    }

    @Test
    void awaitedHostsAreNamedOnlyWhereAnybodyMayListTheMembers() throws Exception {
        site.host.notReady = "it waits";
        site.host.awaitedHosts = " for n1";
        InetSocketAddress main = site.server.address();
        assertEquals("it waits\n", ask(main, "/readyz", "GET", "*/*").body());

        site.host.token = "";
        assertEquals("it waits for n1\n", ask(main, "/readyz", "GET", "*/*").body());
        assertEquals(
                "it waits\n", ask(probes.address(), "/readyz", "GET", "*/*").body());
    }

    @Test
    void aNodeThatHasStoppedIsNotLive() throws Exception {
        site.cluster.close();
        assertEquals("the member has stopped\n", ask("/livez", "GET").body());
        assertEquals(503, ask("/readyz", "GET").statusCode());
    }

    @Test
    void theAddressOfProbesHasNothingElseAndTakesNoCommand() throws Exception {
        for (String path : List.of("/", "/ui/", "/v1/health", "/v1/members", "/v1/agent", "/v1/openapi.json")) {
            assertEquals(404, ask(path, "GET").statusCode(), path);
        }
        assertTrue(ask("/v1/members", "GET").body().contains("see /livez, /readyz and /metrics"));
        assertEquals(404, ask("/v1/leave", "POST").statusCode());
        for (String path : List.of("/livez", "/readyz", "/metrics")) {
            for (String method : List.of("POST", "PUT", "DELETE")) {
                HttpResponse<String> refused = ask(path, method);
                assertEquals(405, refused.statusCode(), method + path);
                assertEquals("GET, HEAD", refused.headers().firstValue("Allow").orElse(""));
            }
        }
        assertEquals(List.of(), site.cluster.done);
    }

    /** A real node whose loop waits, within a turn, for a veto of the application that does not come. */
    @Test
    void aNodeWhoseLoopIsStuckIsNotLiveUntilItTurnsAgain() throws Exception {
        CountDownLatch asked = new CountDownLatch(1);
        CountDownLatch answered = new CountDownLatch(1);
        Admission slow = new Admission() {
            @Override
            public Optional<String> refuse(ClusterMember member) {
                asked.countDown();
                try {
                    answered.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                return Optional.empty();
            }
        };
        try (HearsayRuntime own = HearsayRuntime.create();
                Cluster one = Hearsay.builder()
                        .name("one")
                        .bind("127.0.0.1", 0)
                        .runtime(own)
                        .admission(slow)
                        .start();
                Cluster two = member("two");
                Dispatcher server = ProbeServer.start(anywhere(), one, new FakeHost(one), null)) {
            Await.until(
                    "it turns",
                    Duration.ofSeconds(60),
                    () -> ask(server.address(), "/livez", "GET", "*/*").statusCode() == 200);
            var _ = two.join("127.0.0.1:" + one.self().address().getPort());
            assertTrue(asked.await(60, TimeUnit.SECONDS));
            try {
                HttpResponse<String> answer = ask(server.address(), "/livez", "GET", "*/*");
                assertEquals(503, answer.statusCode());
                assertTrue(answer.body().startsWith("the member's event loop has not answered"), answer.body());
            } finally {
                answered.countDown();
            }
            Await.until(
                    "it turns again",
                    Duration.ofSeconds(60),
                    () -> ask(server.address(), "/livez", "GET", "*/*").statusCode() == 200);
        }
    }

    /** Real members with names, tags and addresses that can be told from anything else on the page. */
    @Test
    void theMetricsNameNoMemberNorItsTagsNorItsAddress() throws Exception {
        List<String> names = List.of("zanzibar-1", "zanzibar-2", "zanzibar-3");
        try (Cluster one = member(names.get(0));
                Cluster two = member(names.get(1));
                Cluster three = member(names.get(2))) {
            FakeHost host = new FakeHost(one);
            try (Dispatcher server = ProbeServer.start(anywhere(), one, host, null)) {
                for (Cluster other : List.of(two, three)) {
                    one.join("127.0.0.1:" + other.self().address().getPort())
                            .join()
                            .orThrow();
                }
                Await.until(
                        "all are known and have been heard of",
                        Duration.ofSeconds(60),
                        () -> ask(server.address(), "/metrics", "GET", "*/*")
                                .body()
                                .contains("hearsay_members{status=\"alive\"} 3.0"));
                two.leave().join();
                Await.until(
                        "one has left",
                        Duration.ofSeconds(60),
                        () -> ask(server.address(), "/metrics", "GET", "*/*")
                                .body()
                                .contains("hearsay_members{status=\"left\"} 1.0"));
                for (String accept : List.of("*/*", "application/openmetrics-text")) {
                    String page =
                            ask(server.address(), "/metrics", "GET", accept).body();
                    for (String secret : List.of("zanzibar", "quagga", "127.0.0.1")) {
                        assertFalse(page.contains(secret), secret);
                    }
                }
            }
        }
    }

    private static Cluster member(String name) {
        return Hearsay.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .config(Config.local().toBuilder()
                        .streamTimeout(Duration.ofSeconds(30))
                        .build())
                .tags(Map.of("quagga", "quagga-" + name))
                .start();
    }

    private HttpResponse<String> ask(String path, String method) throws IOException, InterruptedException {
        return ask(probes.address(), path, method, "*/*");
    }

    private HttpResponse<String> ask(InetSocketAddress at, String path, String method, String accept)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + HostPort.of(at) + path))
                .timeout(Duration.ofSeconds(60))
                .header("Accept", accept)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static InetSocketAddress anywhere() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }
}
