package dev.hearsay.clients;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** A Prometheus with the configuration {@code NAME.yml}. It sees its active targets. */
record Prometheus(String name, String address, Program program) implements Client {
    static Prometheus start(String name, int port, Path data) throws IOException, InterruptedException {
        assumeTrue(Program.works("prometheus", "--version"), "prometheus is not installed");
        String address = Shop.FRONT + ":" + port;
        Program program = Program.start(
                name,
                List.of(
                        "prometheus",
                        "--config.file=src/test/resources/" + name + ".yml",
                        "--storage.tsdb.path=" + data.resolve(name),
                        "--web.listen-address=" + address));
        try {
            Await.until(
                    "Prometheus reads its configuration",
                    Duration.ofMinutes(1),
                    () -> !program.process().isAlive() || program.output().contains("Starting Prometheus"));
        } catch (AssertionError late) {
            program.close();
            throw late;
        }
        assumeTrue(
                !program.output().contains("field consul_sd_configs not found"),
                "this Prometheus is built without consul_sd_configs, as Debian's is");
        return new Prometheus(name, address, program);
    }

    @Override
    public Set<String> sees() throws IOException {
        Set<String> seen = new TreeSet<>();
        for (JsonNode target : Http.get(address + "/api/v1/targets").at("/data/activeTargets")) {
            JsonNode labels = target.path("labels");
            seen.add(
                    labels.path("id").asString() + "@" + labels.path("instance").asString() + "/"
                            + labels.path("version").asString());
        }
        return seen;
    }
}
