package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.net.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent whose output goes to a full pipe still joins, leaves and exits. */
@EnabledOnOs(OS.LINUX)
@Timeout(180)
@Tag("slow")
class UnreadOutputTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void agentLeavesAtSigterm(boolean fullFromTheStart) throws Exception {
        try (Cluster seed = Hearsay.builder().name("seed").bind("127.0.0.1", 0).start()) {
            // A second writer fills the pipe once the input is closed.
            List<String> command = new ArrayList<>(
                    List.of("sh", "-c", "exec 3<&0; (cat <&3; head -c 2000000 /dev/zero) & exec \"$@\"", "sh"));
            command.addAll(AgentProcess.hearsay(
                    "agent",
                    "-node=unread",
                    "-bind=127.0.74.21:7946",
                    "-rpc-addr=127.0.74.21:7373",
                    "-http-addr=off",
                    "-leave-on-terminate",
                    "-retry-join=127.0.0.1:" + seed.self().address().getPort()));
            Process agent =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try {
                if (fullFromTheStart) {
                    agent.getOutputStream().close();
                }
                Await.until(
                        "the agent has joined",
                        PATIENCE,
                        () -> seed.member("unread").isPresent());
                agent.getOutputStream().close();
                Await.until(
                        "the pipe is full",
                        PATIENCE,
                        () -> agent.getInputStream().available() > 60_000);

                // Unlike Process.destroy, this leaves the pipe open.
                agent.toHandle().destroy();

                assertTrue(agent.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS));
                assertEquals(0, agent.exitValue());
                Await.until(
                        "the agent has left",
                        PATIENCE,
                        () -> seed.member("unread").orElseThrow().status() == Status.LEFT);
            } finally {
                agent.destroyForcibly();
            }
        }
    }
}
