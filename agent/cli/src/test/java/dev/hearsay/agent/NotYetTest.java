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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    private static final String WAY_OUT = "force-leave it if it is gone for good";

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void anAgentThatRejoinsFromItsSnapshotGivesErrorsUntilItHasTheData(@TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "alive: peer " + PEER + ":7946\nclock: 1\n");
        try (AgentProcess peer = AgentProcess.startHearsay("peer", PEER)) {
            type(peer, "map", "put", "m", "k", "v");
            type(peer, "services", "register", "-name=web", "-port=80");
            peer.pause();
            try (AgentProcess agent = start("-snapshot=" + snapshot, "-join-wait=1h")) {
                assertEverythingRefuses(agent);
                assertEquals(200, send("GET 7474 /livez").join().statusCode());
                assertEquals(
                        200,
                        send("PUT 7474 /v1/state/maps/m/own?confirm=0").join().statusCode());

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

    /** The peer is on loopback, so {@code majority} stands for what {@code auto} does on a network. */
    @ParameterizedTest
    @ValueSource(strings = {"-retry-join=" + PEER, "-join=" + HOST + "," + PEER, "-log-level=info"})
    void anAgentThatRestartsWhileCutOffDeniesNothing(String seeds, @TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "alive: peer " + PEER + ":7946\nclock: 1\n");
        try (AgentProcess agent = start("-snapshot=" + snapshot, "-join-wait=0", "-bootstrap=majority", seeds)) {
            agent.awaitLog("until more than half of");
            assertEverythingRefuses(agent);
        }
    }

    @Test
    void aForcedLeaveEndsTheWaitForGood(@TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "clock: 1\n# failed: peer\n# in doubt: peer\n");
        try (AgentProcess agent = start("-snapshot=" + snapshot, "-join-wait=1s")) {
            Await.until(
                    "the doctor says what to do",
                    BOUND,
                    () -> type(agent, "doctor").replaceAll("\\s+", " ").contains(WAY_OUT));
            assertEquals(SERVFAIL, dnsCode());
            String said = type(agent, "force-leave", "peer");
            assertFalse(said.contains("knows no member"), said);
            Await.until("it knows that there is no such service", BOUND, () -> dnsCode() == NXDOMAIN);
            Await.until("it is healthy", BOUND, () -> type(agent, "doctor").contains("Problems found: 0"));
            agent.signal("TERM");
            agent.exitCode();
        }
        try (AgentProcess agent = start("-snapshot=" + snapshot)) {
            assertEquals(200, send("GET 7474 /readyz").join().statusCode(), agent.log());
        }
    }

    @ParameterizedTest
    @CsvSource({"'# failed: peer', -state=false", "alive: old-name " + PEER + ":7946, -state=true"})
    void anAgentWithoutStateOrCompanyStartsAtOnce(String line, String state, @TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), line + "\n");
        try (AgentProcess agent = start("-snapshot=" + snapshot, "-join-wait=1h", state)) {
            assertEquals(200, send("GET 7474 /readyz").join().statusCode(), agent.log());
        }
    }

    @Test
    void anAgentWhoseVisitorHasLeftIsAlone(@TempDir Path folder) throws Exception {
        Path snapshot = Files.writeString(folder.resolve("snapshot"), "# failed: long-ago\n");
        try (AgentProcess agent = start("-snapshot=" + snapshot);
                Cluster job = Hearsay.builder().name("job").bind(PEER, 0).start()) {
            type(agent, "join", PEER + ":" + job.self().address().getPort());
            Await.until(
                    "it is ready", BOUND, () -> send("GET 7474 /readyz").join().statusCode() == 200);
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
    void aRequestOverHttpOutlastsAnOrdinaryWait() throws Exception {
        try (AgentProcess agent = start("-retry-join=" + PEER, "-join-wait=10s")) {
            assertEquals(200, send("GET 7474 /v1/members").join().statusCode());
            assertEquals(200, send("GET 7474 /readyz").join().statusCode());
            agent.awaitLog("starts a new one when join_wait has passed");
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
