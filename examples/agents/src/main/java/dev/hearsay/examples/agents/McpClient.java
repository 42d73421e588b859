package dev.hearsay.examples.agents;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Starts an MCP server and calls its tools, one at a time, as an assistant's program does. */
final class McpClient implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int MAX_ATTEMPTS = 30;
    private static final int RETRY_MILLIS = 1000;

    /** From revision 2026-07-28 on there is no handshake: each request carries this. */
    private static final Map<String, Object> META = Map.of(
            "io.modelcontextprotocol/protocolVersion", "2026-07-28",
            "io.modelcontextprotocol/clientInfo", Map.of("name", "example", "version", "1"),
            "io.modelcontextprotocol/clientCapabilities", Map.of());

    private final Process server;
    private final BufferedReader answers;
    private int lastId;
    private String cursor = "0";

    McpClient(List<String> command) throws IOException {
        this.server = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        this.answers = server.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * Returns a tool's result, or nothing if the tool refuses. Like a model, it repeats a call whose refusal says "Try
     * again", as when a killed assistant is still listed but does not answer.
     */
    Optional<JsonNode> call(String tool, Map<String, ?> arguments) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            JsonNode result = send(tool, arguments);
            String text = result.at("/content/0/text").asString();
            if (!result.get("isError").asBoolean()) {
                return Optional.of(JSON.readTree(text));
            }
            if (!text.contains("Try again")) {
                return Optional.empty();
            }
            if (attempt == MAX_ATTEMPTS) {
                throw new IOException(tool + " was refused " + attempt + " times: " + text);
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private JsonNode send(String tool, Map<String, ?> arguments) throws IOException {
        Map<String, ?> params = Map.of("name", tool, "arguments", arguments, "_meta", META);
        Map<String, ?> request = Map.of("jsonrpc", "2.0", "id", ++lastId, "method", "tools/call", "params", params);
        server.getOutputStream().write(JSON.writeValueAsBytes(request));
        server.getOutputStream().write('\n');
        server.getOutputStream().flush();
        String line = answers.readLine();
        JsonNode result = line == null ? null : JSON.readTree(line).get("result");
        if (result == null) {
            throw new IOException(line == null ? "the server has ended" : line);
        }
        return result;
    }

    /** Calls {@code wait}. The cursor marks the previous answer as read. */
    void awaitNews() throws IOException, InterruptedException {
        cursor = call("wait", Map.of("cursor", cursor))
                .orElseThrow()
                .get("cursor")
                .asString();
    }

    /** Ends the server as {@code kill -9} does. */
    void kill() {
        server.destroyForcibly();
    }

    /** Ends the server's input, at which it leaves. */
    @Override
    public void close() throws IOException {
        server.getOutputStream().close();
        server.onExit().join();
    }
}
