package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whom an agent joins that was told to, itself among them. */
@Tag("slow")
class JoiningTest {
    private static final String NET = "127.0.73.";
    private static final Duration BOUND = Duration.ofSeconds(30);

    @Test
    void anAgentAmongItsOwnSeedsGoesOnUntilAnotherAnswers() throws Exception {
        List<String> seeds = List.of("-retry-join=" + NET + 1, "-retry-join=" + NET + 2, "-retry-interval=1s");
        try (AgentProcess first = AgentProcess.startHearsay("first", NET + 1, seeds.toArray(new String[0]));
                AgentProcess second = AgentProcess.startHearsay("second", NET + 2)) {
            Await.until(
                    "they have met",
                    BOUND,
                    () -> first.members().size() == 2 && second.members().size() == 2);
        }
    }

    @Test
    void theFirstOfAClusterStartsWithTheSameSeedsAsAllAndIsNotToldThatItHasJoined() throws Exception {
        try (AgentProcess first = AgentProcess.startHearsay("first", NET + 3, "-join=" + NET + 3, "-join=" + NET + 4)) {
            Await.until(
                    "it has started",
                    BOUND,
                    () -> first.log()
                            .contains(
                                    "Join completed. Synced with 0 initial agents: only this one has answered itself"));
            assertEquals(
                    "No other node was contacted: only the agent itself has answered.\n",
                    output(0, "join", "-rpc-addr=" + first.rpc(), NET + 3));
        }
    }

    @Test
    void interruptedJoinIsNotReportedAsCompleted() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName(NET + 8))) {
            silent.setSoTimeout((int) BOUND.toMillis());
            Process agent = new ProcessBuilder(AgentProcess.hearsay(
                            "agent",
                            "-http-addr=off",
                            "-node=x",
                            "-bind=" + NET + 7,
                            "-rpc-addr=" + NET + "7:7373",
                            "-join=" + NET + "8:" + silent.getLocalPort()))
                    .redirectErrorStream(true)
                    .start();
            try (Socket join = silent.accept()) {
                assertTrue(join.isConnected());
                // Unlike Process.destroy, this leaves the output open.
                agent.toHandle().destroy();
                String outcome = agent.inputReader(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("    Join "))
                        .findFirst()
                        .orElse("");
                assertEquals("Join interrupted: the agent is shutting down", outcome.strip());
            } finally {
                agent.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void whoReachesNobodyGivesUpAfterAsManyAttemptsAsItWasTold() throws Exception {
        String said = output(
                1,
                "agent",
                "-http-addr=off",
                "-node=x",
                "-bind=" + NET + 5,
                "-rpc-addr=" + NET + "5:7373",
                "-retry-join=" + NET + 6,
                "-retry-interval=1s",
                "-retry-max=2");

        assertTrue(
                said.contains("Gave up after 2 attempts to join: " + NET + "6 (" + NET + "6:7946): connection refused"),
                said);
    }

    private static String output(int code, String... command) throws Exception {
        Process process = new ProcessBuilder(AgentProcess.hearsay(command))
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(code, process.waitFor(), said);
        return said;
    }
}
