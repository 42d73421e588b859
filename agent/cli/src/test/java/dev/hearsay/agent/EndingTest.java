package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real agents, ended as Kubernetes does it: first nobody sends them work any more, then they go. */
@EnabledOnOs(OS.LINUX)
@Timeout(180)
@Tag("slow")
class EndingTest {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final String HOST = "127.91.50.1";
    private static final String OTHER = "127.91.50.2";

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void aTerminatedAgentIsNotReadyWhileStillAMemberThenDrainsThenLeaves() throws Exception {
        try (AgentProcess ending = start("-drain=1h", "-leave-on-terminate");
                AgentProcess other = AgentProcess.startHearsay("b", OTHER, "-join=" + HOST)) {
            Await.until(
                    "both know both",
                    BOUND,
                    () -> ending.members().size() == 2 && other.members().size() == 2);
            ending.signal("TERM");
            Await.until("it is not ready", BOUND, () -> probe("/readyz").statusCode() == 503);
            assertEquals("the agent is ending\n", probe("/readyz").body());
            assertEquals(200, probe("/livez").statusCode(), "nobody should kill it");
            assertEquals("alive {}", other.view("a"));
            assertEquals(2, ending.members().size(), "it answers commands");
            ending.signal("TERM");
            assertEquals(0, ending.exitCode(), ending.log());
            Await.until(
                    "the other has seen it leave", BOUND, () -> other.view("a").equals("left {}"));
        }
    }

    @Test
    void aDrainEndsByItselfAndTheExitCodeOfATerminationIsSerfs() throws Exception {
        try (AgentProcess ending = start("-drain=200ms")) {
            ending.signal("TERM");
            assertEquals(1, ending.exitCode(), ending.log());
            assertTrue(ending.log().contains("Caught signal: terminated"), ending.log());
            assertTrue(ending.log().contains("draining for 200ms"), ending.log());
        }
    }

    @Test
    void anAddressOfProbesThatIsTakenEndsTheStartAndSaysWhatToDo() throws Exception {
        try (AgentProcess first = start()) {
            assertEquals(200, probe("/livez").statusCode());
            assertTrue(first.log().contains("Probe addr: '" + HOST + ":7475'"), first.log());
            Process second = new ProcessBuilder(AgentProcess.hearsay(
                            "agent",
                            "-stop-with-parent",
                            "-node=c",
                            "-bind=" + OTHER,
                            "-rpc-addr=" + OTHER,
                            "-http-addr=" + OTHER,
                            "-probe-addr=" + HOST))
                    .redirectErrorStream(true)
                    .start();
            String said = new String(second.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            assertEquals(1, second.waitFor());
            assertTrue(said.contains("address already in use. Choose another address with -probe-addr."), said);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-leave-on-terminate", "-restart-time=0s"})
    void terminatedAgentAnswersItsQueryAndKeepsOrRefusesEachWrite(String way, @TempDir Path folder) throws Exception {
        Path busy = folder.resolve("busy");
        String script = "touch %s; while [ -e %s ]; do sleep 0.1; done; echo done".formatted(busy, busy);
        try (AgentProcess ending = start(way, "-http-addr=" + HOST, "-profile=wan", "-event-handler=query=" + script);
                AgentProcess other = AgentProcess.startHearsay("b", OTHER, "-profile=wan", "-join=" + HOST);
                RpcClient asker = RpcClient.connect(other.rpcAddress(), "");
                RpcClient reader = RpcClient.connect(other.rpcAddress(), "")) {
            asker.query(QueryRequest.named("work").withNodes("a").withTimeout(BOUND));
            Await.until("the script runs", BOUND, () -> Files.exists(busy));
            assertEquals(200, put("before"));
            ending.signal("TERM");
            Await.until("it is not ready", BOUND, () -> probe("/readyz").statusCode() == 503);
            assertEquals(200, put("draining"));

            // The handoff lasts as long as its heir is paused.
            other.pause();
            Files.delete(busy);
            List<String> kept = new ArrayList<>(List.of("before", "draining"));
            int status;
            while ((status = put("k" + kept.size())) == 200) {
                kept.add("k" + kept.size());
            }
            other.resume();

            assertEquals(503, status);
            assertNotNull(asker.nextAnswer(), ending.log());
            ending.exitCode();
            for (String key : kept) {
                assertTrue(reader.state().mapValue("m", key).found(), key);
            }
        }
    }

    private int put(String key) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + HOST + ":7474/v1/state/maps/m/" + key + "?confirm=0"))
                .header("Content-Type", "text/plain")
                .PUT(HttpRequest.BodyPublishers.ofString("paid"))
                .timeout(BOUND)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private AgentProcess start(String... more) throws IOException {
        String[] flags = new String[more.length + 1];
        flags[0] = "-probe-addr=" + HOST;
        System.arraycopy(more, 0, flags, 1, more.length);
        AgentProcess agent = AgentProcess.startHearsay("a", HOST, flags);
        Await.until("it answers probes", BOUND, () -> probe("/readyz").statusCode() == 200);
        return agent;
    }

    private HttpResponse<String> probe(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + HOST + ":7475" + path))
                .timeout(BOUND)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
