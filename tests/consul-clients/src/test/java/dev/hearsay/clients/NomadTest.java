package dev.hearsay.clients;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Nomad runs the job {@code shop.nomad.hcl} beside an agent at Consul's address. */
class NomadTest {
    private static final String API = "http://127.0.0.1:8500/v1/";
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Map<String, String> HEALTHY =
            Map.of("page", "passing", "port", "passing", "script", "passing");

    @TempDir
    private Path folder;

    private Sandbox sandbox;
    private Program agent;
    private Program nomad;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Program.works("sh", "-c", "command -v nomad && command -v curl"), "needs nomad and curl");
        sandbox = Sandbox.create();
        startAgent();
        nomad = sandbox.start(
                "nomad",
                List.of(
                        "env",
                        "DOCKER_HOST=unix://" + folder.resolve("no-docker"),
                        "nomad",
                        "agent",
                        "-dev",
                        "-log-level=info",
                        "-data-dir=" + folder.resolve("nomad"),
                        "-config=src/test/resources/nomad.hcl"));
        await(true, () -> nomad.output().contains("node registration complete"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (nomad != null) {
            // Nomad ends its tasks only if it is asked to stop.
            nomad.process().destroy();
            nomad.process().waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            nomad.close();
        }
        if (agent != null) {
            agent.close();
        }
        if (sandbox != null) {
            sandbox.close();
        }
    }

    @Test
    void serviceChecksAndTemplateFollowAJob() throws Exception {
        putColor("blue");
        sandbox.run("nomad", "job", "run", "-detach", "-var=folder=" + folder, "src/test/resources/shop.nomad.hcl");
        await(HEALTHY, this::checks);
        await("blue 127.0.0.1:7474", this::page);

        Path sick = Files.createFile(folder.resolve("sick"));
        await(Map.of("page", "passing", "port", "passing", "script", "critical"), this::checks);
        await("blue", this::page);

        agent.close();
        startAgent();
        Files.delete(sick);
        putColor("green");
        await(HEALTHY, this::checks);
        await("green 127.0.0.1:7474", this::page);

        sandbox.run("nomad", "job", "stop", "-detach", "shop");
        await(0, () -> get("health/service/shop").size());
    }

    private void startAgent() throws IOException {
        agent = sandbox.start(
                "nomad-hearsay",
                AgentProcess.hearsay(
                        "agent",
                        "-stop-with-parent",
                        "-bind=127.0.0.1",
                        "-consul-addr=127.0.0.1:8500",
                        "-data-dir=" + folder.resolve("hearsay")));
        Await.until(
                "the agent runs: see " + agent.log(),
                PATIENCE,
                () -> agent.output().contains("Log data will now stream"));
    }

    /** Returns the status of each check of the job's service. */
    private Map<String, String> checks() throws IOException, InterruptedException {
        Map<String, String> statuses = new TreeMap<>();
        get("health/checks/shop")
                .forEach(check -> statuses.put(
                        check.path("Name").asString(), check.path("Status").asString()));
        return statuses;
    }

    /** Returns what the job's template has rendered. */
    private String page() throws IOException {
        Path page = folder.resolve("page");
        return Files.exists(page) ? Files.readString(page) : "";
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        return new ObjectMapper().readTree(sandbox.run("curl", "-sSf", API + path));
    }

    private void putColor(String color) throws IOException, InterruptedException {
        sandbox.run("curl", "-sSf", "-X", "PUT", "-d", color, API + "kv/color");
    }

    private void await(Object expected, Callable<Object> actual) throws Exception {
        try {
            Await.until(expected.toString(), PATIENCE, () -> expected.equals(actual.call()));
        } catch (AssertionError late) {
            throw new AssertionError("has " + actual.call() + ", not " + expected + ":\n" + nomad.output(), late);
        }
    }
}
