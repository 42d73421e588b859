package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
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
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The manifest for agents on Kubernetes: its parts fit each other, and pods with its flags find each other and get ready. */
@EnabledOnOs(OS.LINUX)
@Timeout(240)
class AgentsManifestTest {
    private static final String NET = "127.91.51.";
    private static final Duration BOUND = Duration.ofSeconds(90);

    private final HttpClient client = HttpClient.newHttpClient();
    private JsonNode service;
    private JsonNode set;
    private JsonNode container;

    @TempDir
    private Path folder;

    @BeforeEach
    void read() throws IOException {
        YAMLFactory yaml = new YAMLFactory();
        Path file = Path.of("..", "deploy", "kubernetes", "agents.yaml");
        List<JsonNode> documents = new ArrayList<>();
        new ObjectMapper(yaml)
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(yaml.createParser(Files.readString(file)))
                .forEachRemaining(documents::add);
        service = documents.get(0);
        set = documents.get(1);
        container = set.at("/spec/template/spec/containers/0");
    }

    @Test
    void theServiceHasAllPodsAlsoThoseThatAreNotReady() {
        assertEquals("None", service.at("/spec/clusterIP").asText());
        assertTrue(service.at("/spec/publishNotReadyAddresses").asBoolean());
        assertEquals(service.at("/spec/selector"), set.at("/spec/template/metadata/labels"));
        assertEquals(service.at("/spec/selector"), set.at("/spec/selector/matchLabels"));
        assertEquals(service.at("/metadata/name"), set.at("/spec/serviceName"));
        assertEquals("Parallel", set.at("/spec/podManagementPolicy").asText());
        assertTrue(
                flags().contains("-retry-join=" + service.at("/metadata/name").asText() + ":7946"), "the seed");
    }

    @Test
    void probesAskWhereTheAgentAnswersThem() {
        JsonNode port = container.at("/ports/2");
        assertTrue(flags().contains(
                        "-probe-addr=0.0.0.0:" + port.get("containerPort").asInt()));
        for (String[] probe :
                new String[][] {{"startup", "/livez"}, {"liveness", "/livez"}, {"readiness", "/readyz"}}) {
            JsonNode asked = container.at("/" + probe[0] + "Probe/httpGet");
            assertEquals(probe[1], asked.get("path").asText());
            assertEquals(port.get("name"), asked.get("port"));
        }
    }

    /** See "The end" in docs/configuration.md. */
    @Test
    void theGracePeriodIsLongerThanDrainAndLeaveTogether() throws Exception {
        Map<Setting, List<String>> drain = Map.of(Setting.DRAIN, List.of(flag("-drain=")));
        AgentSettings settings = new ConfigSource(List.of(), drain).read();
        Duration leave = settings.time(Setting.BROADCAST_TIMEOUT);
        Duration longest =
                settings.time(Setting.DRAIN).plus(leave.multipliedBy(2)).plusSeconds(1);
        int grace = set.at("/spec/template/spec/terminationGracePeriodSeconds").asInt();
        assertTrue(longest.plusSeconds(10).toSeconds() < grace, longest + " and what the process needs to end");
    }

    @Test
    void podsWithTheseFlagsFindEachOtherGetReadyAndLeave() throws Exception {
        Files.writeString(folder.resolve("key.yaml"), "encrypt_key: T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=\n");
        try (AgentProcess first = pod(1);
                AgentProcess second = pod(2);
                AgentProcess third = pod(3)) {
            Await.until(
                    "all know all",
                    BOUND,
                    () -> first.members().size() == 3
                            && second.members().size() == 3
                            && third.members().size() == 3);
            for (int host = 1; host <= 3; host++) {
                int asked = host;
                Await.until("pod " + asked + " is ready", BOUND, () -> readiness(asked) == 200);
            }
            third.signal("TERM");
            assertEquals(0, third.exitCode(), third.log());
            Await.until(
                    "the others saw it leave",
                    BOUND,
                    () -> first.view("hearsay-3").startsWith("left"));
        }
    }

    /** An agent as the manifest starts it, with an address of this machine instead of one of a pod's own. */
    private AgentProcess pod(int host) throws IOException {
        String name = "hearsay-" + host;
        List<String> flags = new ArrayList<>();
        for (String flag : flags().subList(1, flags().size())) {
            flags.add(flag.replace("$(POD_NAME)", name)
                    .replace("$(POD_IP)", NET + host)
                    .replace("0.0.0.0", NET + host)
                    .replace("=hearsay:7946", "=" + NET + "1," + NET + "2," + NET + "3")
                    .replace("/etc/hearsay", folder.toString()));
        }
        return AgentProcess.startHearsay(name, NET + host, flags.toArray(new String[0]));
    }

    private String flag(String name) {
        return flags().stream()
                .filter(flag -> flag.startsWith(name))
                .findFirst()
                .orElseThrow()
                .substring(name.length());
    }

    private List<String> flags() {
        List<String> flags = new ArrayList<>();
        container.get("args").forEach(flag -> flags.add(flag.asText()));
        return flags;
    }

    private int readiness(int host) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + NET + host + ":7475/readyz"))
                .timeout(BOUND)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
