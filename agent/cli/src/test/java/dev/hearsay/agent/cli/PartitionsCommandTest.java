package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.PartitionsBody;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.net.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.ObjectMapper;

@Timeout(120)
class PartitionsCommandTest {
    @AutoClose
    private final InsideAgent agent;

    PartitionsCommandTest() throws Exception {
        agent = InsideAgent.start("a", Map.of());
    }

    private String type(String line) {
        return agent.type("partitions", line.split(" "));
    }

    @Test
    void theCommandShowsTheMapThatAnApplicationComputes() throws Exception {
        try (Cluster application = Hearsay.builder()
                .name("b")
                .bind("127.0.0.1", 0)
                .tag("cores", "3")
                .drain(Duration.ZERO)
                .start()) {
            agent.type("join", "127.0.0.1:" + application.self().address().getPort());
            Await.until("b knows a", () -> application.members().size() == 2);
            PartitionMap map = application
                    .partitions()
                    .count(40)
                    .replicas(2)
                    .load(1)
                    .weightTag("cores")
                    .zoneTag("zone")
                    .build()
                    .map();
            String flags = "-count=40 -replicas=2 -load=1 -weight-tag=cores -zone-tag=zone";
            assertEquals(
                    Json.tree(PartitionsBody.of(map, List.of("cart"), true)),
                    new ObjectMapper().readTree(type(flags + " -detailed -format=json cart")));
            assertLinesMatch("""
                    Member  Owns  Share  Holds
                    a       10    25.0%  40
                    b       30    75.0%  40

                    Partitions: 40, replicas: 2, version: [0-9a-f]{16}
                    Warning: a has no tag 'zone'.*
                    Warning: b has no tag 'zone'.*
                    """.lines(), type(flags).lines());
            assertEquals("foo  12182  b\n", type("-among cores=3 -key-hash=Redis -count=16384 foo"));
        }
    }

    @Test
    void aMistakeNamesItsRule() {
        Map.of(
                        "-count=0",
                        "1 to 65536",
                        "-replicas=2",
                        "none for a new ring, or 1.25",
                        "-load=1,5",
                        "such as 1.25",
                        "-among role=(",
                        "must be a regular expression",
                        "-among role=a -among role=b",
                        "write alternatives as a|b",
                        "-among role=none",
                        "No member takes part",
                        "-key-hash=md5",
                        "must be default or redis")
                .forEach((line, rule) -> {
                    String said = type(line);
                    assertTrue(said.contains(rule) && said.endsWith("[exit 1]\n"), said);
                });
        assertTrue(type("-replicas=2 -load=none").contains("Warning: replicas is 2"));
    }
}
