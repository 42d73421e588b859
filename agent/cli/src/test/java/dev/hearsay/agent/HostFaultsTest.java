package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Real agents whose files are edited, whose programs are missing, and whose neighbors die. */
@Tag("slow")
class HostFaultsTest {
    private static final String NET = "127.0.121.";
    private static final Duration BOUND = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private final List<AgentProcess> agents = new ArrayList<>();

    @AfterEach
    void stop() {
        agents.forEach(AgentProcess::close);
    }

    /** Writes the file of an agent, with single quotes for double ones. */
    private Path configure(int number, String json) throws IOException {
        return Files.writeString(folder.resolve(number + ".json"), json.replace('\'', '"'));
    }

    private AgentProcess start(int number, String json, String... more) throws IOException {
        String host = NET + number;
        List<String> flags = new ArrayList<>(List.of(more));
        flags.add("-config-file=" + configure(number, json));
        flags.add("-consul-addr=" + host + ":8500");
        flags.add("-dns-addr=" + host + ":8600");
        agents.add(AgentProcess.startHearsay("n" + number, host, flags.toArray(String[]::new)));
        return agents.get(agents.size() - 1);
    }

    /** Returns each instance in an answer of Consul's API as its member and that member's status. */
    private static List<String> health(AgentProcess agent, String service) throws IOException {
        List<String> found = new ArrayList<>();
        for (JsonNode entry : new ObjectMapper().readTree(agent.get(8500, "/v1/health/service/" + service))) {
            found.add(entry.at("/Node/Node").asString() + " "
                    + entry.at("/Checks/0/Status").asString());
        }
        return found;
    }

    /** Asks the first agent so many times, and returns the records. */
    private static List<String> dig(String question, int times) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dig")), "dig is missing");
        String command = "dig @" + NET + "1 -p 8600 +short" + (" " + question).repeat(times);
        Process dig = new ProcessBuilder(command.split(" ", -1)).start();
        return new String(dig.getInputStream().readAllBytes(), UTF_8).lines().toList();
    }

    private static void awaitDoctor(AgentProcess agent, String text) {
        Await.until("the doctor says " + text, BOUND, () -> agent.type("doctor").contains(text));
    }

    @Test
    void reloadFailsOnAWrongFileAndNamesItsLine() throws Exception {
        AgentProcess agent = start(1, "{}");
        Path file = configure(1, "{'tags': {'a': 'b'},\n'log_levle': 'info'}");
        String refusal = agent.type("reload");
        assertTrue(refusal.contains(file + ", line 2, key 'log_levle'") && refusal.endsWith("[exit 1]"), refusal);
        assertEquals("alive {}", agent.view("n1"));

        configure(1, "{'tags': {'a': 'b'}, 'domain': 'other'}");
        assertEquals(
                "Configuration reloaded\nstderr: Warning: a reload does not change domain: restart the agent\n",
                agent.type("reload"));
        Await.until("the tag is set", BOUND, () -> agent.view("n1").equals("alive {a=b}"));
    }

    @Test
    void reloadNamesAnEditedKeyringFile() throws Exception {
        Path keys = Files.writeString(folder.resolve("keys"), "[\"AAAAAAAAAAAAAAAAAAAAAA==\"]");
        AgentProcess agent = start(1, "{}", "-keyring-file=" + keys);
        Files.writeString(keys, "[\"BBBBBBBBBBBBBBBBBBBBBA==\"]");
        String said = agent.type("reload");
        assertTrue(said.contains("a reload does not change keyring_file:"), said);
    }

    @Test
    void aChangeOfKeysNamesTheMemberThatIsSilent() throws Exception {
        String file = "{'encrypt_key': 'AAAAAAAAAAAAAAAAAAAAAA=='}";
        AgentProcess agent = start(1, file);
        AgentProcess other = start(2, file, "-join=" + NET + "1");
        Await.until("it has joined", BOUND, () -> agent.view("n2").startsWith("alive"));
        other.signal("TERM");
        other.exitCode();
        String said = agent.type("keys", "-install=BBBBBBBBBBBBBBBBBBBBBA==");
        assertTrue(said.matches("(?s).*n2 +it did not answer.*1/2 nodes reported success.*"), said);
    }

    @Test
    void anEditedCheckKeepsItsStatusUntilItHasRun() throws Exception {
        String web = "{'enable_local_script_checks': true,"
                + " 'service': {'name': 'web', 'check': {'args': ['sh', '-c', '%s'], 'interval': '1h'}}}";
        AgentProcess agent = start(1, web.formatted("true"));
        Await.until("it passes", BOUND, () -> !health(agent, "web?passing").isEmpty());

        Path verdict = folder.resolve("verdict");
        configure(1, web.formatted("until [ -e " + verdict + " ]; do sleep 0.1; done; exit 2"));
        agent.signal("HUP");
        agent.awaitLog("Reloaded: services and checks");
        assertEquals(List.of("n1 passing"), health(agent, "web?passing"));

        Files.createFile(verdict);
        Await.until("it fails", BOUND, () -> health(agent, "web?passing").isEmpty());
    }

    @Test
    void aCheckThatCannotBeStartedIsACondition() throws Exception {
        AgentProcess agent = start(
                1,
                "{'enable_local_script_checks': true,"
                        + " 'service': {'name': 'web', 'check': {'args': ['/no/such/check'], 'interval': '1s'}}}");
        awaitDoctor(agent, "exec_failing\n  cannot start the program of check 'service:web'");
    }

    @Test
    void aHandlerThatCannotBeStartedOrIsKilledIsACondition() throws Exception {
        AgentProcess agent = start(
                1,
                "{'event_handlers': ['user:missing=/no/such/handler', 'user:slow=sleep 60']}",
                "-handler-timeout=1s");
        agent.type("event", "missing");
        awaitDoctor(agent, "exec_failing\n  cannot start a handler of a user event");
        agent.type("event", "slow");
        awaitDoctor(agent, "handler_overrun\n  a handler of a user event was killed after 1s");
    }

    @Test
    void anUnwritableServicesFileIsAConditionUntilItIsSaved() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        AgentProcess agent = start(1, "{}", "-services-file=" + data.resolve("services"));
        Files.delete(data);
        assertTrue(agent.type("services", "register", "-name=web").endsWith("[exit 1]"));
        assertTrue(agent.type("doctor").contains("services_not_kept"));

        Files.createDirectory(data);
        awaitDoctor(agent, "Problems found: 0");
        assertTrue(Files.readString(data.resolve("services")).contains("web"));
    }

    @Test
    void dnsChoosesInstancesAsConsulDoes() throws Exception {
        List<String> services = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            services.add("{'name': 'db', 'id': 'd%d', 'address': '192.0.2.%d', 'check': {'ttl': '1h', 'status': '%s'}}"
                    .formatted(i, i, i == 1 ? "passing" : "warning"));
            services.add("{'name': 'named', 'id': 'n%d', 'address': 'app%d.example.test'}".formatted(i, i));
        }
        String file = "{'dns_config': {%s, 'allow_stale': true}, 'services': " + services + "}";
        AgentProcess agent = start(1, file.formatted("'only_passing': true"));
        assertEquals(List.of("192.0.2.1"), dig("db.service.consul", 1));
        assertEquals(1, dig("db.service.consul SRV", 1).size());
        assertEquals(4, Set.copyOf(dig("named.service.consul", 100)).size());

        configure(1, file.formatted("'a_record_limit': 2, 'udp_answer_limit': 3"));
        agent.type("reload");
        List<String> addresses = dig("db.service.consul", 50);
        assertEquals(100, addresses.size());
        assertEquals(4, new TreeSet<>(addresses).size());
        assertEquals(4, dig("db.service.consul SRV", 1).size());
        assertEquals(3, dig("db.service.consul SRV +noedns", 1).size());
    }

    @Test
    void aDeadHostsInstanceIsCriticalUntilItsMemberIsRemoved() throws Exception {
        String web = "{'service': {'name': 'web', 'port': 80}, 'profile': 'local'}";
        AgentProcess agent = start(1, web, "-http-addr=" + NET + "1:7474");
        AgentProcess other = start(2, web, "-join=" + NET + "1");
        Await.until("both are listed", BOUND, () -> health(agent, "web").size() == 2);

        other.kill();
        Await.until("it has failed", BOUND, () -> agent.view("n2").startsWith("failed"));
        Await.until("it is critical", BOUND, () -> health(agent, "web").equals(List.of("n1 passing", "n2 critical")));
        assertEquals(List.of("n1 passing"), health(agent, "web?passing"));
        assertEquals(List.of(NET + "1"), dig("web.service.consul", 1));
        for (String list : List.of("catalog/service/web", "catalog/node/n2", "health/state/critical")) {
            assertTrue(agent.get(8500, "/v1/" + list).contains("\"n2\""), list);
        }
        assertTrue(agent.get(7474, "/v1/sd/prometheus").contains(NET + "2:80"));
        JsonNode summary = new ObjectMapper().readTree(agent.get(7474, "/v1/services"));
        assertEquals(1, summary.at("/services/0/critical").asInt());

        agent.type("force-leave", "n2");
        Await.until("it is gone", BOUND, () -> health(agent, "web").equals(List.of("n1 passing")));
    }

    @Test
    void aCutOffAgentKeepsWhatOnlyOthersOffer() throws Exception {
        String web = "{'service': {'name': 'web', 'port': 80, 'tags': ['%s']}, 'profile': 'local'}";
        AgentProcess agent = start(1, web.formatted("blue"), "-http-addr=" + NET + "1:7474");
        AgentProcess second = start(2, web.formatted("green"), "-join=" + NET + "1");
        AgentProcess third = start(3, "{'service': {'name': 'db'}, 'profile': 'local'}", "-join=" + NET + "1");
        Await.until(
                "all are listed",
                BOUND,
                () -> health(agent, "web").size() + health(agent, "db").size() == 3);

        second.pause();
        third.pause();
        Await.until("both have failed", BOUND, () -> agent.type("members").split("failed", -1).length == 3);

        assertEquals(List.of("n3 passing"), health(agent, "db"));
        assertEquals(List.of("n1 passing"), health(agent, "web?passing"));
        assertEquals(List.of("n2 passing"), health(agent, "web?passing&tag=green"));
        assertEquals(List.of(NET + "3"), dig("db.service.consul", 1));
        assertEquals(List.of(NET + "1"), dig("web.service.consul", 1));
        assertEquals(List.of(NET + "2"), dig("green.web.service.consul", 1));
        assertTrue(agent.get(8500, "/v1/health/state/any").contains("cut off"));
        assertTrue(agent.get(7474, "/v1/services/db?status=passing").contains("\"n3\""));
        assertFalse(agent.type("services", "db").contains("passing"));
    }
}
