package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.net.Await;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent that is told to end first hands over its writes, although that takes longer than telling the others may. */
@EnabledOnOs(OS.LINUX)
@Timeout(180)
@Tag("slow")
class HandoffAtExitTest {
    private static final int KEYS = 20;

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aMemberThatPausedGetsEveryWrite(boolean leaves, int exitCode) throws Exception {
        // The profile keeps the paused member alive in the writer's eyes.
        try (AgentProcess other = AgentProcess.startHearsay("other", "127.0.74.9", "-profile=wan");
                AgentProcess agent = AgentProcess.startHearsay(
                        "writer",
                        "127.0.74.8",
                        "-join=127.0.74.9",
                        "-profile=wan",
                        "-leave-on-terminate=" + leaves,
                        "-broadcast-timeout=1s");
                RpcClient writer = RpcClient.connect(agent.rpcAddress(), "");
                RpcClient reader = RpcClient.connect(other.rpcAddress(), "")) {
            other.pause();
            for (int i = 0; i < KEYS; i++) {
                writer.state().with(Confirm.parse("0")).put("m", "k" + i, new byte[5000], Duration.ZERO);
            }
            agent.signal("TERM");
            Await.until("it waits", Duration.ofSeconds(30), () -> agent.log().contains("Still handing over"));
            other.resume();

            assertEquals(exitCode, agent.exitCode(), agent.log());
            for (int i = 0; i < KEYS; i++) {
                assertTrue(reader.state().mapValue("m", "k" + i).found(), agent.log());
            }
        }
    }

    @Test
    void agentAndCommandExitWith3AfterALossButNotForTheLastMember() throws Exception {
        try (AgentProcess other = AgentProcess.startHearsay("other", "127.0.74.9", "-profile=wan");
                AgentProcess agent =
                        AgentProcess.startHearsay("writer", "127.0.74.8", "-join=127.0.74.9", "-shutdown-timeout=1s");
                RpcClient writer = RpcClient.connect(agent.rpcAddress(), "")) {
            other.pause();
            writer.state().with(Confirm.parse("0")).put("m", "k", new byte[5000], Duration.ZERO);

            Process leave = new ProcessBuilder(AgentProcess.hearsay("leave", "-rpc-addr=" + agent.rpc()))
                    .redirectErrorStream(true)
                    .start();

            assertTrue(
                    new String(leave.getInputStream().readAllBytes(), UTF_8).contains("unconfirmed writes: 1"),
                    agent.log());
            assertEquals(3, leave.waitFor());
            assertEquals(3, agent.exitCode(), agent.log());

            other.resume();
            other.type("map", "put", "m", "last", "v");
            other.leave();
            assertEquals(0, other.exitCode(), other.log());
        }
    }
}
