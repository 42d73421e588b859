package dev.hearsay.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.Await;
import dev.hearsay.net.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Agents start with the files of earlier releases, unchanged. They listen on the loopback addresses that those files name. */
@Tag("slow")
@Tag("landing")
class StoredAgentsTest {
    private static final Duration BOUND = Duration.ofSeconds(90);

    private final Build build = Build.underTest();
    private final ObjectMapper json = new ObjectMapper();

    @TempDir
    Path scratch;

    private Path stored(String release) throws IOException {
        return StoredFiles.copy(release, scratch);
    }

    private AgentRun start(Path folder, String name, String host, String... files) throws Exception {
        List<String> flags =
                new ArrayList<>(List.of("-node=" + name, "-bind=" + host, "-rpc-addr=" + host, "-http-addr=" + host));
        flags.addAll(List.of(files));
        return new AgentRun(build, folder, host, "", flags);
    }

    /** The other member is where the snapshot remembers one, with a configuration of Serf's and one key of the keyring. */
    @Test
    void anAgentGoesOnWithItsStateTagsKeysAndMembers() throws Exception {
        Path files = stored("0.1");
        try (AgentRun other = new AgentRun(
                        build,
                        files.resolve("config"),
                        "127.94.61.2",
                        "",
                        List.of("-config-file=serf.json", "-state=false"));
                AgentRun agent = start(
                        files,
                        "stored-a",
                        "127.94.61.1",
                        "-state-file=closed.db",
                        "-snapshot=members.snap",
                        "-tags-file=tags.json",
                        "-keyring-file=keyring.json")) {
            assertHas("""
                    {"bind": "127.94.61.2:7946", "rpc_addr": "127.94.61.2:7373", "compression": true, "encrypted": true, "guards": 3,
                     "label": false, "profile": "wan", "protocol": 4, "snapshot": true,
                     "tags": {"datacenter": "east", "role": "load-balancer"}}""", other.json("/v1/agent"));
            assertHas("""
                    {"hearsay.state_store_damaged": "0", "query_time": "5",
                     "tags": {"city": "Zürich 東京", "empty": "", "role": "orders", "version": "2"}}""", agent.json("/v1/agent"));
            Await.until(
                    "it finds the member of its snapshot",
                    BOUND,
                    () -> agent.json("/v1/members")
                            .findValuesAsString("name")
                            .equals(List.of("load-balancer-1", "stored-a")));
            Await.until("both members tell their keys", BOUND, () -> keys(agent).equals(KEYS));
            assertServesItsState(agent);
            assertHandlersHear(other, files, "all deploy", "all one", "all two", "deploy deploy");
        }
    }

    private static final Map<String, String> KEYS =
            Map.of("a6a22803f7fa9508", "2 have it, 2 use it", "f04a58d956006dbc", "1 have it, 0 use it");

    private static Map<String, String> keys(AgentRun agent) throws Exception {
        Map<String, String> keys = new TreeMap<>();
        for (JsonNode key : agent.json("/v1/keys").findParents("fingerprint")) {
            keys.put(
                    key.get("fingerprint").asString(),
                    key.get("members") + " have it, " + key.get("primary") + " use it");
        }
        return keys;
    }

    @Test
    void aKilledAgentGoesOnWithTheClocksOfSerfsSnapshot() throws Exception {
        try (AgentRun agent =
                start(stored("0.1"), "stored-c", "127.94.61.3", "-state-file=killed.db", "-snapshot=serf.snap")) {
            assertHas("""
                    {"hearsay.state_store_damaged": "0", "event_time": "7", "query_time": "2"}""", agent.json("/v1/agent"));
            assertServesItsState(agent);
        }
    }

    /** One value of each type. {@link StoredFilesTest} compares all of them. */
    private void assertServesItsState(AgentRun agent) throws Exception {
        assertHas("{\"value\": \"kept for 100 years\"}", agent.await("/v1/state/maps/flags/far-away"));
        assertHas("{\"size\": 6}", agent.json("/v1/state/sets/things"));
        assertHas("{\"value\": 32}", agent.json("/v1/state/counters/visits"));
        assertHas("{\"value\": \"stored-b says β\"}", agent.json("/v1/state/registers/leader"));
        assertAbsent(agent, "/v1/state/maps/flags/deleted");
        assertAbsent(agent, "/v1/state/maps/flags/short-lived");
    }

    @Test
    void aFolderOfJsonAndYamlMeansTheSame() throws Exception {
        Path files = stored("0.1");
        String token = Files.readString(files.resolve("config/token")).strip();
        try (AgentRun agent =
                new AgentRun(build, files.resolve("config"), "127.94.62.3", token, List.of("-config-dir=merged"))) {
            assertHas("""
                    {"bind": "127.94.62.3:7946", "rpc_addr": "127.94.62.3:7373", "compression": true, "encrypted": true, "guards": 0,
                     "label": true, "profile": "wan", "protocol": 5, "snapshot": false,
                     "tags": {"city": "Zürich 東京", "extra": "yes", "role": "web", "tier": "2", "zone": "eu-1"}}""", agent.json("/v1/agent"));
            assertHas(
                    "{\"bytes\": 10000000, \"entries\": 5000, \"value_bytes\": 2000}",
                    agent.await("/v1/state").get("limits"));
            assertHandlersHear(agent, files, "one one", "two two");
        }
    }

    /** Each of the lines has a handler and the event that it was called for. */
    private static void assertHandlersHear(AgentRun agent, Path files, String... lines) throws Exception {
        String name = agent.json("/v1/agent").findPath("name").asString();
        for (String event : List.of("deploy", "one", "two")) {
            agent.post("/v1/events", "{\"name\": \"" + event + "\", \"payload\": \"hello\", \"coalesce\": false}");
        }
        Path handled = files.resolve("config/handled");
        Await.until(
                "the handlers have run",
                BOUND,
                () -> Files.readAllLines(handled).size() >= lines.length);
        assertEquals(
                Set.of(lines).stream()
                        .map(line -> name + " " + line + " hello")
                        .sorted()
                        .toList(),
                Files.readAllLines(handled).stream().sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({"closed, 127.94.71.1", "killed, 127.94.71.2"})
    void consulsClientsFindTheirServicesAndKeys(String name, String host) throws Exception {
        Path files = stored("0.2");
        String consul = "http://" + host + ":8500/v1/";
        try (AgentRun agent =
                start(files, name, host, "-consul-addr=" + host + ":8500", "-state-file=" + name + ".db")) {
            Await.until(
                    "all services are back",
                    BOUND,
                    () -> names(agent.json(consul + "agent/services")).equals(Set.of("db", "rpc", "web-1")));
            assertHas("""
                    {"Service": "web", "Port": 8081, "Tags": ["v1", "größe=7"], "Passing": 7, "Warning": 2,
                     "note": "two\\nlines \\"quoted\\"", "zone": "a"}""", agent.json(consul + "agent/service/web-1"));
            assertHas("""
                    {"Service": "db", "Port": 5432, "Tags": [], "Passing": 1, "Warning": 1}""", agent.json(consul + "agent/service/db"));
            assertHas("""
                    {"Service": "rpc", "Port": 9090, "Tags": [], "Passing": 1, "Warning": 1}""", agent.json(consul + "agent/service/rpc"));
            Set<String> ids = Set.of("_service_maintenance:db", "beat", "disk", "page", "service:db", "service:rpc");
            Await.until(
                    "all checks are back",
                    BOUND,
                    () -> names(agent.json(consul + "agent/checks")).equals(ids));
            JsonNode checks = agent.json(consul + "agent/checks");
            assertHas("{\"Notes\": \"new disks\"}", checks.get("_service_maintenance:db"));
            assertHas("{\"Notes\": \"says so itself\"}", checks.get("beat"));

            assertHas(
                    "{\"Flags\": 0, \"Value\": \"R3LDvMOfIGRpY2g=\"}", agent.await(consul + "kv/config/shop/greeting"));
            assertHas(
                    "{\"Flags\": 42, \"Value\": \"d2l0aCBmbGFncw==\"}", agent.json(consul + "kv/config/shop/flagged"));
            assertHas("{\"Flags\": 0, \"Value\": null}", agent.json(consul + "kv/config/empty"));
            assertAbsent(agent, consul + "kv/config/deleted");
            List<String> many = new ArrayList<>();
            for (JsonNode key : agent.json(consul + "kv/many/?recurse")) {
                many.add("map kv '" + key.get("Key").asString() + "' = '"
                        + new String(Base64.getDecoder().decode(key.get("Value").asString()), UTF_8) + "'");
            }
            assertFalse(many.isEmpty());
            assertEquals(
                    Files.readAllLines(files.resolve(name + ".txt")).stream()
                            .filter(line -> line.startsWith("map kv 'many/"))
                            .toList(),
                    many);
            assertHas("{\"value\": 3}", agent.json("/v1/state/counters/jobs"));
            agent.get("/v1/state/sets/workers/w1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0.3, closed, 127.94.81.1",
        "0.3, killed, 127.94.81.2",
        "0.9.0, closed, 127.94.81.4",
        "0.9.0, killed, 127.94.81.5"
    })
    void aDataFolderHasItsServicesAndKeys(String release, String name, String host) throws Exception {
        String consul = "http://" + host + ":8510/v1/";
        try (AgentRun agent = start(
                stored(release), name, host, "-consul-addr=" + host + ":8510", "-data-dir=" + name, "-join-wait=0s")) {
            Await.until(
                    "all services are back",
                    BOUND,
                    () -> names(agent.json(consul + "agent/services")).equals(Set.of("db", "web-1")));
            assertHas("{\"Flags\": 42}", agent.await(consul + "kv/config/flagged"));
        }
    }

    @Test
    void anAgentWithConsulsConfigurationImportsABackup() throws Exception {
        Path files = stored("0.3");
        String consul = "http://127.94.81.3:8510/v1/";
        try (AgentRun agent = new AgentRun(build, files, "127.94.81.3", "", List.of("-config-dir=consul.d"))) {
            assertHas("{\"Datacenter\": \"east\", \"NodeName\": \"from-hcl\"}", agent.await(consul + "agent/self"));
            Await.until(
                    "all services are registered",
                    BOUND,
                    () -> names(agent.json(consul + "agent/services")).equals(Set.of("db", "rpc", "web-1")));
            assertHas(
                    "{\"written\": 161, \"expired\": 1}",
                    agent.upload("/v1/state/backup", files.resolve("state.backup")));
            assertHas("{\"Flags\": 42}", agent.await(consul + "kv/config/flagged"));
        }
    }

    @ParameterizedTest
    @CsvSource({"closed, 127.94.82.1", "killed, 127.94.82.2"})
    void aDataFolderHasItsRotatedKeyAndFinalModel(String name, String host) throws Exception {
        Path files = stored("0.4.0");
        String formerKey = Base64.getEncoder().encodeToString("fixture key number one, 32 bytes".getBytes(UTF_8));
        List<String> flags = List.of(
                "-node=" + name,
                "-bind=" + host,
                "-rpc-addr=" + host,
                "-http-addr=" + host,
                "-data-dir=" + name,
                "-encrypt=" + formerKey,
                "-http-access-file=access.txt",
                "-rpc-auth=fixture-token-deploy",
                "-join-wait=0s");
        try (AgentRun agent = new AgentRun(build, files, host, "fixture-token-deploy", flags)) {
            assertHas("{\"value\": 3}", agent.await("/v1/state/counters/jobs"));
            assertEquals(Set.of("604387b17a4a5fce"), keys(agent).keySet());
            byte[] model = Files.readAllBytes(files.resolve(name + "/models/%52un-7.safetensors"));
            assertEquals(new String(model, UTF_8), agent.get("/v1/models/Run-7/final"));
            assertHas("{\"expired\": 1}", agent.upload("/v1/state/backup", files.resolve("state.backup")));
        }
    }

    @Test
    void accessFileWithPrefixesAndBackupWithClearedCollectionsOpen() throws Exception {
        Path files = stored("0.5.0");
        String host = "127.94.83.1";
        List<String> flags = List.of(
                "-bind=" + host,
                "-rpc-addr=" + host,
                "-http-addr=" + host,
                "-http-access-file=access.txt",
                "-rpc-auth=fixture-token-deploy");
        try (AgentRun agent = new AgentRun(build, files, host, "fixture-token-deploy", flags)) {
            assertHas(
                    "{\"written\": 107, \"expired\": 1}",
                    agent.upload("/v1/state/backup", files.resolve("state.backup")));
            assertHas("{\"value\": 3}", agent.json("/v1/state/counters/refilled"));
            assertAbsent(agent, "/v1/state/sets/cleared/a");
        }
    }

    @Test
    void backupWithConfirmedWritesAndRunsOfJobsOpens() throws Exception {
        Path files = stored("0.6.0");
        try (AgentRun agent = start(files, "empty", "127.94.84.3", "-state-file=restored.db")) {
            assertHas(
                    "{\"written\": 507, \"expired\": 1}",
                    agent.upload("/v1/state/backup", files.resolve("state.backup")));
        }
        assertEquals(Files.readAllLines(files.resolve("closed.txt")), StoredState.read(files.resolve("restored.db")));
    }

    @ParameterizedTest
    @CsvSource({"closed.db, , invoice", "killed.db, , invoice", "upgraded.db, billing, report"})
    void jobThatRanWithinItsPeriodIsNotDue(String store, String group, String neverRun) throws Exception {
        Hearsay.Builder builder = Hearsay.builder()
                .name("jobs")
                .bind("127.0.0.1", 0)
                .voters("jobs")
                .stateStore(stored("0.6.0").resolve(store));
        try (Cluster cluster = (group == null ? builder : builder.leaseGroup(group)).start()) {
            assertEquals(
                    Set.of("hourly", neverRun),
                    dueJobs((name, period, job) -> cluster.leases().every(name, period, lease -> job.run())));
        }
    }

    private interface Scheduler {
        void every(String name, Duration period, Runnable job);
    }

    /** Schedules the jobs that the stores know, and returns those that run. */
    private static Set<String> dueJobs(Scheduler scheduler) throws Exception {
        Set<String> ran = ConcurrentHashMap.newKeySet();
        AtomicInteger ticks = new AtomicInteger();
        for (String job : List.of("report", "invoice")) {
            scheduler.every(job, Duration.ofDays(52 * 365), () -> ran.add(job));
        }
        scheduler.every("hourly", Duration.ofHours(1), () -> ran.add("hourly"));
        scheduler.every("tick", Duration.ofSeconds(1), () -> ticks.incrementAndGet());
        Await.until("all jobs have had their turn", BOUND, () -> ran.size() >= 2 && ticks.get() >= 3);
        return ran;
    }

    /** The seed in {@code never.yaml} is the address of the other agent. */
    @Test
    void configurationWithBootstrapAndConfirmationsIsAccepted() throws Exception {
        Path files = stored("0.6.0");
        try (AgentRun never = start(
                files, "never", "127.94.84.5", "-config-file=never.yaml", "-retry-interval=1s", "-join-wait=0s")) {
            String refusal =
                    assertThrows(IOException.class, () -> never.get("/readyz")).getMessage();
            assertTrue(refusal.contains(" answers 503"), refusal);
            try (AgentRun always = start(files, "always", "127.94.84.4", "-config-file=always.json")) {
                Await.until(
                        "both are ready", BOUND, () -> always.get("/readyz") != null && never.get("/readyz") != null);
            }
        }
    }

    /** The first backup has counters that expire, and the second has counters' shares and lapses. */
    @ParameterizedTest
    @CsvSource({"0.7.0, closed.txt", "0.8.0, closed.txt", "0.9.0, closed/hearsay.txt"})
    void backupRestoresWhatTheStateFileHad(String release, String content) throws Exception {
        Path files = stored(release);
        try (AgentRun agent = start(files, "empty", "127.94.85.3", "-state-file=restored.db")) {
            agent.upload("/v1/state/backup", files.resolve("state.backup"));
        }
        assertEquals(Files.readAllLines(files.resolve(content)), StoredState.read(files.resolve("restored.db")));
    }

    @Test
    void jobThatRanUnderAClaimWithinItsPeriodIsNotDue() throws Exception {
        try (Cluster cluster = StoredState.open("jobs", stored("0.7.0").resolve("killed.db"))) {
            var jobs = cluster.leases().withClaims();
            assertEquals(
                    Set.of("hourly", "invoice"),
                    dueJobs((name, period, job) -> jobs.every(name, period, claim -> job.run())));
        }
    }

    /** {@code majority.yaml} has three seeds. */
    @Test
    void configurationWithAMajorityIsAccepted() throws Exception {
        Path files = stored("0.7.0");
        String config = "-config-file=majority.yaml";
        try (AgentRun first =
                start(files, "first", "127.94.85.4", config, "-retry-interval=1s", "-state-file=killed.db")) {
            String refusal =
                    assertThrows(IOException.class, () -> first.get("/readyz")).getMessage();
            assertTrue(refusal.contains(" answers 503"), refusal);
            try (AgentRun second = start(files, "second", "127.94.85.5", config, "-retry-interval=1s")) {
                Await.until(
                        "both are ready", BOUND, () -> first.get("/readyz") != null && second.get("/readyz") != null);
                assertHas("{\"value\": \"just before the halt\"}", second.json("/v1/state/maps/plan/last-3"));
            }
        }
    }

    @Test
    void consulsBootstrapIsAccepted() throws Exception {
        Path consul = stored("0.6.0").resolve("consul.hcl");
        Path own = Files.writeString(scratch.resolve("own.json"), "{\"bind\": \"127.94.84.7\"}");
        Build.Answer answer = build.run("validate", consul.toString(), own.toString());
        assertEquals(0, answer.code(), answer.text());
    }

    /** The second file has placeholders for two digests. */
    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0"})
    void denyFileAndTypedPeersAreAccepted(String release) throws Exception {
        Path deny = scratch.resolve("deny.txt");
        String entries = Files.readString(StoredFiles.copy(release, Files.createDirectory(scratch.resolve("old")))
                .resolve("deny.txt"));
        Files.writeString(deny, entries.replaceAll("@[A-Z]+@", "ab".repeat(32)));
        Path issued = new TestCa(scratch).issue("a");
        Path own = Files.writeString(scratch.resolve("own.yaml"), """
                tls_cert: %1$s/tls.crt
                tls_key: %1$s/tls.key
                tls_ca: %1$s/ca.crt
                tls_deny_file: %2$s
                tls_peers: [a.test]
                """.formatted(issued, deny));
        Build.Answer answer =
                build.run("validate", stored("0.5.0").resolve("agent.json").toString(), own.toString());
        assertEquals(0, answer.code(), answer.text());
    }

    private static Set<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /** Each field of the expected object stands somewhere in the answer, with that value. */
    private void assertHas(String expected, JsonNode answer) throws IOException {
        for (Map.Entry<String, JsonNode> field : json.readTree(expected).properties()) {
            assertTrue(
                    answer.findValues(field.getKey()).contains(field.getValue()), () -> field + " is not in " + answer);
        }
    }

    private static void assertAbsent(AgentRun agent, String path) {
        String message = assertThrows(IOException.class, () -> agent.get(path)).getMessage();
        assertTrue(message.contains(" answers 404"), message);
    }
}
