package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.cli.Cli;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each interface of a real agent says before it has the cluster's data. */
@EnabledOnOs(OS.LINUX)
@Timeout(240)
@Tag("slow")
class NotYetTest {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final String HOST = "127.0.74.1";
    private static final String PEER = "127.0.74.2";
    private static final int SERVFAIL = 2;
    private static final int NXDOMAIN = 3;
    private static final String WAY_OUT = "force-leave each: peer";

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void anAgentThatRejoinsFromItsSnapshotGivesErrorsUntilItHasTheData(@TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "alive: peer " + PEER + ":7946\n");
        try (AgentProcess peer = AgentProcess.startHearsay("peer", PEER)) {
            type(peer, "map", "put", "m", "k", "v");
            type(peer, "services", "register", "-name=web", "-port=80");
            peer.pause();
            try (AgentProcess agent = start("-snapshot=" + snapshot, "-join-wait=1h")) {
                assertEverythingRefuses(agent);
                assertEquals(200, send("GET 7474 /livez").join().statusCode());
                assertEquals(200, send("PUT 7474 /v1/state/maps/m/own").join().statusCode());

                peer.resume();
                type(agent, "join", PEER);
                Await.until(
                        "it is ready",
                        BOUND,
                        () -> send("GET 7474 /readyz").join().statusCode() == 200);
                assertEquals("v", type(agent, "map", "get", "m", "k").strip());
                assertTrue(send("GET 8500 /v1/catalog/services").join().body().contains("web"));
                assertEquals(0, dnsCode());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "not-alive: peer\n# failed: peer\n", "leave\n"})
    void anAgentThatRestartsWhileCutOffDeniesNoService(String lastLine, @TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "alive: peer " + PEER + ":7946\n" + lastLine);
        try (AgentProcess agent = start("-snapshot=" + snapshot, "-join-wait=1s", "-retry-join=" + PEER)) {
            Await.until(
                    "it is ready", BOUND, () -> send("GET 7474 /readyz").join().statusCode() == 200);
            type(agent, "services", "register", "-name=own", "-port=80");
            for (String route : List.of(
                    "7474 /v1/services/",
                    "7474 /v1/instances?service=",
                    "8500 /v1/health/service/",
                    "8500 /v1/health/checks/",
                    "8500 /v1/catalog/service/")) {
                assertEquals(503, send("GET " + route + "web").join().statusCode(), route);
                assertEquals(200, send("GET " + route + "own").join().statusCode(), route);
            }
            for (String route : List.of(
                    "7474 /v1/services",
                    "7474 /v1/services/own?tag=other",
                    "7474 /v1/instances",
                    "7474 /v1/sd/prometheus",
                    "7474 /v1/sd/prometheus?service=own",
                    "8500 /v1/catalog/services",
                    "8500 /v1/catalog/nodes",
                    "8500 /v1/catalog/node/peer",
                    "8500 /v1/health/node/peer",
                    "8500 /v1/health/state/any")) {
                HttpResponse<String> answer = send("GET " + route).join();
                assertEquals(503, answer.statusCode(), route);
                assertTrue(answer.body().contains(WAY_OUT), answer.body());
            }
            assertEquals(200, send("GET 8500 /v1/catalog/node/agent").join().statusCode());
            assertEquals(200, send("GET 8500 /v1/agent/services").join().statusCode());
            URI feed = URI.create("http://" + HOST + ":7474/v1/stream?kind=service");
            HttpResponse<InputStream> changes =
                    client.send(HttpRequest.newBuilder(feed).build(), HttpResponse.BodyHandlers.ofInputStream());
            changes.body().close();
            assertEquals(200, changes.statusCode());
            for (String command : List.of("services web", "services list", "services watch")) {
                String said = type(agent, command.split(" ", -1));
                assertTrue(said.contains(WAY_OUT), said);
            }
            assertEquals(SERVFAIL, dnsCode());
            agent.awaitLog(WAY_OUT);
            assertTrue(type(agent, "doctor").contains("catalog_unknown"));

            try (Cluster peer = Hearsay.builder().name("peer").bind(PEER, 0).start()) {
                type(agent, "join", PEER + ":" + peer.self().address().getPort());
                Await.until("it knows that there is no such service", BOUND, () -> dnsCode() == NXDOMAIN);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"clock: 1\n", "not-alive: peer\n# failed: peer\n"})
    void aForcedLeaveEndsTheRefusalsForGood(String lastLine, @TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "alive: peer " + PEER + ":7946\n" + lastLine);
        try (AgentProcess agent = start("-snapshot=" + snapshot, "-join-wait=1s")) {
            Await.until(
                    "it refuses",
                    BOUND,
                    () -> send("GET 7474 /v1/services").join().body().contains(WAY_OUT));
            String said = type(agent, "force-leave", "peer");
            assertFalse(said.contains("knows no member"), said);
            assertEquals(NXDOMAIN, dnsCode());
            Await.until("it is healthy", BOUND, () -> type(agent, "doctor").contains("Problems found: 0"));
            agent.signal("TERM");
            agent.exitCode();
        }
        try (AgentProcess agent = start("-snapshot=" + snapshot)) {
            assertEquals(200, send("GET 7474 /v1/services").join().statusCode(), agent.log());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "leave\n"})
    void agentsThatRestartOnOneSideOfASplitDenyNoService(String lastLine, @TempDir Path folder) throws Exception {
        String lost = "# failed: far-1\n# in doubt: far-1\n# failed: far-2\n# in doubt: far-2\n" + lastLine;
        Path own = Files.writeString(folder.resolve("own"), "alive: peer " + PEER + ":7946\n" + lost);
        Path peers = Files.writeString(folder.resolve("peers"), "alive: agent " + HOST + ":7946\n" + lost);
        try (AgentProcess peer =
                AgentProcess.startHearsay("peer", PEER, "-snapshot=" + peers, "-join-wait=1s", "-retry-join=" + HOST)) {
            for (int life = 0; life < 2; life++) {
                try (AgentProcess agent = start("-snapshot=" + own, "-join-wait=1s", "-retry-join=" + PEER)) {
                    Await.until("they have met", BOUND, () -> agent.view("peer").startsWith("alive"));
                    Await.until(
                            "it is ready",
                            BOUND,
                            () -> send("GET 7474 /readyz").join().statusCode() == 200);
                    String said = send("GET 7474 /v1/services").join().body();
                    assertTrue(said.contains("force-leave each: far-1, far-2"), said);
                    assertEquals(SERVFAIL, dnsCode());
                    if (life == 1) {
                        type(peer, "force-leave", "far-1");
                        type(peer, "force-leave", "far-2");
                        Await.until("it knows that there is no such service", BOUND, () -> dnsCode() == NXDOMAIN);
                    }
                    agent.signal("TERM");
                    agent.exitCode();
                }
            }
        }
        try (AgentProcess agent = start("-snapshot=" + own, "-join-wait=1s", "-retry-join=" + PEER)) {
            Await.until(
                    "it misses only its peer",
                    BOUND,
                    () -> send("GET 7474 /v1/services").join().body().contains(WAY_OUT));
            assertFalse(send("GET 7474 /v1/services").join().body().contains("far-"), agent.log());
        }
    }

    @Test
    void anAgentWhoseVisitorHasLeftIsAlone(@TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "# failed: long-ago\n");
        try (AgentProcess agent = start("-snapshot=" + snapshot);
                Cluster job = Hearsay.builder().name("job").bind(PEER, 0).start()) {
            type(agent, "join", PEER + ":" + job.self().address().getPort());
            job.leave().join();
            Await.until("the job has left", BOUND, () -> agent.view("job").startsWith("left"));
            agent.signal("TERM");
            agent.exitCode();
        }
        try (AgentProcess agent = start("-snapshot=" + snapshot)) {
            assertEquals(200, send("GET 7474 /v1/services").join().statusCode(), agent.log());
        }
    }

    @Test
    void anAgentThatHasLeftAndHasNoSeedsIsAlone(@TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "alive: peer " + PEER + ":7946\nleave\n");
        try (AgentProcess agent = start("-snapshot=" + snapshot)) {
            assertEquals(200, send("GET 7474 /v1/services").join().statusCode(), agent.log());
            assertEquals(NXDOMAIN, dnsCode());
        }
    }

    @Test
    void anAgentWhoseSeedRefusesIsReadyOnlyAfterItsWait() throws Exception {
        try (AgentProcess agent = start("-retry-join=" + PEER, "-join-wait=2s")) {
            Await.until(
                    "it is ready", BOUND, () -> send("GET 7474 /readyz").join().statusCode() == 200);
            Await.until("it says why", BOUND, () -> hasGuessedAfter(agent, 2));
        }
    }

    @Test
    void aRequestOverHttpOutlastsAnOrdinaryWait() throws Exception {
        try (AgentProcess agent = start("-retry-join=" + PEER, "-join-wait=10s")) {
            assertEquals(200, send("GET 7474 /v1/members").join().statusCode());
            assertEquals(200, send("GET 7474 /readyz").join().statusCode());
            Await.until("it says why", BOUND, () -> hasGuessedAfter(agent, 10));
        }
    }

    @Test
    void bootstrapNeverWaitsForAClusterEvenWithoutAJoinWait() throws Exception {
        try (AgentProcess agent = start("-bootstrap=Never", "-join-wait=0")) {
            assertEquals(503, send("GET 7474 /readyz").join().statusCode());
            try (Cluster peer = Hearsay.builder().name("peer").bind(PEER, 0).start()) {
                type(agent, "join", PEER + ":" + peer.self().address().getPort());
                Await.until(
                        "it is ready",
                        BOUND,
                        () -> send("GET 7474 /readyz").join().statusCode() == 200);
            }
        }
    }

    private static boolean hasGuessedAfter(AgentProcess agent, int seconds) throws IOException {
        Matcher warning =
                Pattern.compile("guesses .* after (\\d+) s \\(join_wait\\)").matcher(agent.log());
        return warning.find() && Integer.parseInt(warning.group(1)) >= seconds;
    }

    private void assertEverythingRefuses(AgentProcess agent) throws IOException {
        Map<String, CompletableFuture<HttpResponse<String>>> answers = new LinkedHashMap<>();
        """
        GET 7474 /readyz
        GET 7474 /v1/members
        GET 7474 /v1/members/peer
        GET 7474 /v1/partitions
        GET 7474 /v1/services
        GET 7474 /v1/services/web
        GET 7474 /v1/instances
        GET 7474 /v1/sd/prometheus
        GET 7474 /v1/state
        GET 7474 /v1/state/facts/peer
        GET 7474 /v1/state/maps/m
        GET 7474 /v1/state/maps/m/k
        GET 7474 /v1/state/sets/s
        GET 7474 /v1/state/counters/c
        GET 7474 /v1/stream?kind=service
        GET 7474 /v1/stream?kind=state
        PUT 7474 /v1/state/registers/r
        DELETE 7474 /v1/state/sets/s/e
        GET 8500 /v1/catalog/services
        GET 8500 /v1/health/service/web
        GET 8500 /v1/kv/k
        """.lines().forEach(request -> answers.put(request, send(request)));
        assertEquals(SERVFAIL, dnsCode());
        assertTrue(type(agent, "members").contains("Warning: the list may be incomplete"));
        Stream.of("map get m k", "services list", "partitions")
                .map(command -> CompletableFuture.supplyAsync(() -> type(agent, command.split(" ", -1))))
                .toList()
                .forEach(
                        said -> assertTrue(said.join().endsWith("still joining its cluster: try again\n"), said::join));
        answers.forEach((request, answer) -> assertEquals(503, answer.join().statusCode(), request));
    }

    private static AgentProcess start(String... flags) throws IOException {
        List<String> all = new ArrayList<>(List.of(flags));
        all.addAll(List.of("-http-addr=" + HOST, "-consul-addr=" + HOST, "-dns-addr=" + HOST));
        return AgentProcess.startHearsay("agent", HOST, all.toArray(new String[0]));
    }

    /** Takes method, port and path. */
    private CompletableFuture<HttpResponse<String>> send(String request) {
        String[] words = request.split(" ", -1);
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + words[1] + words[2]))
                        .header("Content-Type", "text/plain")
                        .method(words[0], HttpRequest.BodyPublishers.ofString(words[0].equals("PUT") ? "v" : ""))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static int dnsCode() throws IOException {
        byte[] query = "\0\1\0\0\0\1\0\0\0\0\0\0\3web\7service\6consul\0\0\1\0\1".getBytes(StandardCharsets.US_ASCII);
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setSoTimeout((int) BOUND.toMillis());
            socket.send(new DatagramPacket(query, query.length, new InetSocketAddress(HOST, 8600)));
            DatagramPacket answer = new DatagramPacket(new byte[512], 512);
            socket.receive(answer);
            return answer.getData()[3] & 0xf;
        }
    }

    private static String type(AgentProcess agent, String... command) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        List<String> all = new ArrayList<>(List.of(command));
        all.add(1, "-rpc-addr=" + agent.rpc());
        new Cli(stream, stream).run(all.toArray(new String[0]));
        return said.toString(StandardCharsets.UTF_8);
    }
}
