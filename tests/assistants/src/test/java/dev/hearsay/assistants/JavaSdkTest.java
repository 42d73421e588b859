package dev.hearsay.assistants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.client.transport.StdioClientTransport;
import io.modelcontextprotocol.json.jackson3.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The Java SDK starts {@code hearsay mcp} and does a task. */
class JavaSdkTest {
    private static final Duration BOUND = Duration.ofMinutes(2);

    @Test
    void theSdkAddsClaimsAndFinishesATask(@TempDir Path work) throws Exception {
        List<String> command = new ArrayList<>(AgentProcess.hearsay());
        command.set(command.size() - 1, Client.class.getName());
        command.addAll(AgentProcess.hearsay("mcp", "-project=" + work, "-data-dir=" + work));
        Isolated.run(work, work, command);
    }

    /** The program that uses the SDK. Its arguments are the server's command line. */
    static final class Client {
        private Client() {}

        public static void main(String[] args) throws Exception {
            JsonMapper json = JsonMapper.shared();
            ServerParameters server = ServerParameters.builder(args[0])
                    .args(List.of(args).subList(1, args.length))
                    .build();
            try (McpSyncClient client = McpClient.sync(new StdioClientTransport(server, new JacksonMcpJsonMapper(json)))
                    .initializationTimeout(BOUND)
                    .requestTimeout(BOUND)
                    .build()) {
                client.initialize();
                assertEquals(8, client.listTools().tools().size());
                String id = json.readTree(call(client, "task_add", Map.of("title", "Use the SDK")))
                        .get("task")
                        .asString();
                assertTrue(call(client, "claim", Map.of()).contains(id));
                assertTrue(call(client, "release", Map.of("task", id, "result", "used"))
                        .contains("\"done\""));
            }
            System.exit(0);
        }

        private static String call(McpSyncClient client, String tool, Map<String, Object> arguments) {
            McpSchema.CallToolResult result = client.callTool(
                    McpSchema.CallToolRequest.builder(tool).arguments(arguments).build());
            assertEquals(false, result.isError(), result.toString());
            return ((McpSchema.TextContent) result.content().get(0)).text();
        }
    }
}
