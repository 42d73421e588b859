package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real agent with the state files of the Debian package. */
@EnabledOnOs(OS.LINUX)
@Timeout(180)
@Tag("slow")
class ServicesRestartTest {
    private static final String HOST = "127.91.83.1";

    @Test
    void aClientsServiceSurvivesHupAndKillWhileConfiguredOnesFollowTheirFile(@TempDir Path dir) throws Exception {
        Path config = Files.writeString(dir.resolve("agent.yaml"), "service: {name: first}");
        String[] flags = {
            "-config-dir=" + dir, "-snapshot=" + dir.resolve("snapshot"), "-state-file=" + dir.resolve("state")
        };
        try (AgentProcess agent = AgentProcess.startHearsay("a", HOST, flags);
                RpcClient client = RpcClient.connect(agent.rpcAddress(), "")) {
            client.services()
                    .register(new Registration(Service.of("web", 80), List.of(Check.ttl(Duration.ofHours(1)))));
            Files.writeString(config, "service: {name: second}");
            agent.signal("HUP");
            Await.until(
                    "the reload",
                    Duration.ofSeconds(60),
                    () -> instances(client).equals(List.of("second passing", "web critical")));
            client.services().report("service:web", "passing", "");
            agent.kill();
        }
        Files.delete(config);
        try (AgentProcess agent = AgentProcess.startHearsay("a", HOST, flags);
                RpcClient client = RpcClient.connect(agent.rpcAddress(), "")) {
            assertEquals(List.of("web passing"), instances(client));
        }
    }

    private static List<String> instances(RpcClient client) throws IOException, RpcException {
        return client.services().instances("").stream()
                .map(each -> each.text("ID") + " " + each.text("Status"))
                .toList();
    }
}
