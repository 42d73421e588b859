package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** After an ordinary mistake, a real agent says what is wrong and harms nothing. */
@Timeout(180)
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class OperatorMistakesTest {
    private static final String A = "127.0.79.11";
    private static final String B = "127.0.79.12";
    private static final String OLD = "AAAAAAAAAAAAAAAAAAAAAA==";
    private static final String NEW = "AQEBAQEBAQEBAQEBAQEBAQ==";
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final List<AgentProcess> agents = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        agents.forEach(AgentProcess::close);
    }

    @Test
    void cutOffAgentKeepsTheLastBackupUnlessForced() throws Exception {
        Path backup = Files.writeString(folder.resolve("backup"), "the good one");
        AgentProcess a = start("a", A, "-retry-join=" + B, "-retry-interval=1s", "-join-wait=0", "-http-addr=" + A);
        Await.until("it knows", BOUND, () -> a.get(7474, "/v1/health").contains("\"name\":\"cut_off\""));
        assertHas(a.type("state", "export", backup.toString()), "cut off", "[exit 1]");
        assertEquals("the good one", Files.readString(backup));
        assertHas(a.get(7474, "/v1/state/backup"), "cut off");
        assertHas(a.get(7474, "/v1/state/backup?force=true"), "hearsay-state");
        assertHas(a.type("members"), "stderr: Warning: the agent is cut off");
        assertHas(a.type("map", "list", "m"), "stderr: Warning: the agent is cut off");
        assertHas(a.type("state", "export", "-force", backup.toString()), "Exported 0 entries");

        start("b", B);
        Await.until(
                "it exports again",
                BOUND,
                () -> !a.type("state", "export", backup.toString()).contains("stderr"));
    }

    @Test
    void clusterOfOneThatIsItsOwnSeedExportsAndIsHealthy() throws Exception {
        AgentProcess a = start("a", A, "-retry-join=" + A, "-join-wait=1s");
        Await.until(
                "it exports",
                BOUND,
                () -> a.type("state", "export", folder + "/backup").startsWith("Exported"));
        assertTrue(a.type("doctor").endsWith("Members examined: 1. Problems found: 0.\n"));
    }

    @Test
    void rotatedKeysOutlastARestartAndAMemberThatLosesThemIsNamedAndNotReady() throws Exception {
        AgentProcess a = start("a", A, "-encrypt=" + OLD, "-data-dir=" + folder);
        AgentProcess b = start("b", B, "-encrypt=" + OLD, "-join=" + A);
        Path key = Files.writeString(folder.resolve("new.key"), NEW + "\r\n", StandardCharsets.UTF_16);
        Process install = new ProcessBuilder(AgentProcess.hearsay("keys", "-rpc-addr=" + a.rpc(), "-install=-"))
                .redirectInput(key.toFile())
                .start();
        assertEquals(0, install.waitFor());
        assertHas(a.type("keys", "-use=" + NEW), "Successfully", "stderr: Warning: b: it does not save its keys");
        assertHas(a.type("keys", "-remove=" + OLD), "Successfully");
        assertHas(a.type("doctor"), "b: keys_not_kept");

        a.kill();
        start("a", A, "-encrypt=" + OLD, "-data-dir=" + folder, "-join=" + B);
        b.kill();
        AgentProcess locked = start("b", B, "-encrypt=" + OLD, "-retry-join=" + A, "-http-addr=" + B);
        locked.awaitLog("[key_refused]");
        assertHas(locked.get(7474, "/readyz"), "refuses this agent's key");
    }

    @Test
    void datacentersStayApartAndBothLogWhyUnlessMixingIsAllowed() throws Exception {
        AgentProcess prod = start("a", A, "-datacenter=prod");
        AgentProcess staging = start("b", B, "-datacenter=staging", "-retry-join=" + A);
        prod.awaitLog("wrong datacenter 'staging'");
        staging.awaitLog("wrong datacenter 'staging'");
        assertEquals("unknown", prod.view("b"));
        staging.kill();
        start("b", B, "-datacenter=staging", "-allow-mixed-datacenters", "-join=" + A);
    }

    @Test
    void doctorFindsConditionsDifferencesAndSilentMembers() throws Exception {
        Path config = Files.writeString(folder.resolve("b.yaml"), "state_max_entries: 500");
        AgentProcess a = start("a", A, "-state-max-entries=900", "-voters=a");
        AgentProcess b = start("b", B, "-config-file=" + config, "-join=" + A, "-voters=b");
        Files.writeString(config, "state_max_entrys: 900");
        b.signal("HUP");
        Await.until(
                "the doctor names the failed reload",
                BOUND,
                () -> a.type("doctor").contains("b: reload_failed"));
        Files.writeString(config, "state_max_entries: 900");
        b.signal("HUP");
        b.awaitLog("a reload does not change state_max_entries. Remedy: restart");
        a.awaitLog("[voters_differ]");
        Await.until(
                "a good reload ends the condition",
                BOUND,
                () -> !a.type("doctor").contains("reload_failed"));
        assertHas(
                a.type("doctor"),
                "a: voters_differ",
                "b: restart_needed",
                "Remedy: restart the agent",
                "state_max_entries differs, but must agree\n  500: b\n  900: a",
                Version.text() + ": a, b",
                "[exit 1]");
        b.kill();
        JsonNode report =
                new ObjectMapper().readTree(a.type("doctor", "-format=json").replace("[exit 1]", ""));
        assertEquals("b", report.at("/unanswered/0/member").asString());
        assertEquals("false", report.path("healthy").asString());
    }

    @Test
    void exhaustedFileDescriptorsAreACondition() throws Exception {
        AgentProcess a = start("a", A);
        // This agent loads its classes from folders, which takes descriptors. A first condition loads those that it
        // needs.
        try (Socket labelled = new Socket(A, 7946)) {
            labelled.getOutputStream().write(new byte[] {(byte) 0xF4, 1, 'x'});
            a.awaitLog("[label_mismatch]");
        }
        Process limit = new ProcessBuilder(
                        "prlimit", "--nofile=3:", "--pid=" + a.handle().pid())
                .start();
        assertEquals(0, limit.waitFor());
        new Socket(A, 7946).close();
        a.awaitLog("[sockets_failing]");
    }

    @Test
    void defaultLimitsOfDifferentHeapsAreOnlyANote() throws Exception {
        AgentProcess a = start("a", A);
        try (Cluster application = Hearsay.builder().name("b").bind(B).seeds(A).start()) {
            Await.until("it has joined", BOUND, () -> application.members().size() == 2);
            assertHas(
                    a.type("doctor"),
                    "Note: setting_differs",
                    "Note: no_store",
                    "Members examined: 2. Problems found: 0.");
        }
    }

    @Test
    void writesAndBackupsAreLoggedWithoutValues() throws Exception {
        AgentProcess a = start("a", A, "-http-addr=" + A);
        a.type("map", "put", "m", "k", "hunter2");
        a.type("state", "export", folder + "/backup");
        a.get(7474, "/v1/state/backup");
        a.awaitLog("RPC state-write map-put m k from");
        a.awaitLog("RPC state-export from");
        a.awaitLog("HTTP GET /v1/state/backup from");
        assertFalse(a.log().contains("hunter2"));
    }

    @Test
    void reloadDuringTheStartDoesNotEndTheAgent() throws Exception {
        Process agent = new ProcessBuilder(AgentProcess.hearsay(
                        "agent", "-stop-with-parent", "-bind=" + A, "-rpc-addr=" + A, "-http-addr=off"))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader log = agent.inputReader(UTF_8)) {
            assertTrue(log.lines().anyMatch(line -> line.contains("Starting Hearsay agent...")));
            assertEquals(
                    0,
                    new ProcessBuilder("sh", "-c", "kill -HUP " + agent.pid())
                            .start()
                            .waitFor());
            assertTrue(log.lines().anyMatch(line -> line.contains("Reloaded")));
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }

    @Test
    void servicesFileOfZerosIsSetAside() throws Exception {
        Path file = Files.write(folder.resolve("services"), new byte[4096]);
        start("a", A, "-services-file=" + file).awaitLog("only zeros");
        assertEquals(4096, Files.size(folder.resolve("services.damaged")));
    }

    @Test
    void listsOfANearlyFullStateFitTheHeap() throws Exception {
        AgentProcess a = start("a", A, "-consul-addr=" + A, "-state-rate=1000000000");
        int keys = 5000;
        fill(a, keys, 7000);
        ObjectMapper json = new ObjectMapper();
        assertEquals(keys, json.readTree(a.get(8500, "/v1/kv/?recurse")).size());
        assertEquals(keys, json.readTree(a.get(8500, "/v1/kv/?keys")).size());
        assertEquals("[\"app/\"]", a.get(8500, "/v1/kv/?keys&separator=/"));
        assertEquals(keys, a.type("map", "list", "kv").lines().count());
        assertEquals(
                keys,
                json.readTree(a.type("map", "list", "-format=json", "kv"))
                        .path("entries")
                        .size());

        URLConnection first =
                URI.create("http://" + A + ":8500/v1/kv/?recurse").toURL().openConnection();
        String index = first.getHeaderField("X-Consul-Index");
        first.getInputStream().close();
        FutureTask<String> watch = new FutureTask<>(() -> a.get(8500, "/v1/kv/?recurse&index=" + index));
        DaemonThreads.start("watch", watch);
        assertThrows(TimeoutException.class, () -> watch.get(1, TimeUnit.SECONDS));
        a.type("map", "delete", "kv", "app/999");
        assertEquals(keys - 1, json.readTree(watch.get()).size());
    }

    @Test
    void agentWhoseLimitsExceedItsHeapExitsWithOne() throws Exception {
        AgentProcess a = start("a", A, "-state-max-bytes=1000000000", "-state-rate=1000000000");
        assertThrows(Exception.class, () -> fill(a, 5000, 60_000));
        assertEquals(1, a.exitCode());
        assertHas(a.log(), "OutOfMemoryError");
    }

    private static void fill(AgentProcess agent, int keys, int bytes) throws Exception {
        byte[] value = "v".repeat(bytes).getBytes(UTF_8);
        try (RpcClient client = RpcClient.connect(agent.rpcAddress(), "")) {
            for (int i = 0; i < keys; i++) {
                client.state().put("kv", "app/" + i, value, Duration.ZERO);
            }
        }
    }

    private AgentProcess start(String name, String host, String... flags) throws IOException {
        AgentProcess agent = AgentProcess.startHearsay(name, host, flags);
        agents.add(agent);
        return agent;
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> "no '" + part + "' in: " + text);
        }
    }
}
