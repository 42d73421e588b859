package dev.hearsay.agent.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.api.Cluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The protocol on a pair of streams. */
class StdioTransportTest {
    private static final String PING = "{\"jsonrpc\":\"2.0\",\"id\":\"p\",\"method\":\"ping\"}";

    @Test
    void eachEraGetsItsOwnAnswers() throws Exception {
        String meta = "\"_meta\":{\"io.modelcontextprotocol/clientCapabilities\":{},"
                + "\"io.modelcontextprotocol/protocolVersion\":\"%s\"}";
        List<JsonNode> answers = serve(
                request(1, "initialize", "\"protocolVersion\":\"2025-06-18\""),
                request(2, "initialize", "\"protocolVersion\":\"2031-01-01\""),
                request(3, "tools/list", ""),
                request(4, "tools/list", meta.formatted("2026-07-28")),
                request(5, "tools/list", meta.formatted("2031-01-01")),
                request(6, "server/discover", ""));
        assertEquals("2025-06-18", answers.get(0).at("/result/protocolVersion").asString());
        assertEquals("2025-11-25", answers.get(1).at("/result/protocolVersion").asString());
        assertEquals(8, answers.get(2).at("/result/tools").size());
        assertFalse(answers.get(2).get("result").has("resultType"));
        assertEquals("complete", answers.get(3).at("/result/resultType").asString());
        assertEquals("2026-07-28", answers.get(4).at("/error/data/supported/0").asString());
        assertEquals(RpcError.INVALID_PARAMS, answers.get(5).at("/error/code").asInt());
    }

    @Test
    void aBrokenLineGetsAnErrorAndTheNextIsServed() throws Exception {
        List<JsonNode> answers = serve(
                "{\"jsonrpc\":\"2.0\",\"id\":1,",
                "[".repeat(100_000),
                PING + PING,
                "[]",
                "17",
                "{\"jsonrpc\":\"2.0\",\"id\":null,\"method\":\"ping\"}",
                request(1, "resources/list", ""),
                request(2, "tools/call", "\"name\":\"status\",\"arguments\":[]"),
                "",
                " \r",
                "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/unknown\"}",
                "\uFEFF" + PING + "\r");
        assertEquals(
                List.of(-32700, -32700, -32700, -32600, -32600, -32600, -32601, -32602, 0),
                answers.stream().map(answer -> answer.at("/error/code").asInt()).toList());
    }

    @Test
    void revision20250326ConnectsAndGetsOneReplyToABatch() throws Exception {
        String notification = "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}";
        String initialize = request(1, "initialize", "\"protocolVersion\":\"2025-03-26\"");
        List<JsonNode> answers = serve(
                initialize,
                "[" + notification + "]",
                List.of(PING, notification, request(2, "tools/list", ""), "17", initialize)
                        .toString(),
                Collections.nCopies(101, PING).toString());
        assertEquals("2025-03-26", answers.get(0).at("/result/protocolVersion").asString());
        assertEquals(List.of("p", "2", "1"), answers.get(1).findValuesAsString("id"));
        assertEquals(List.of("-32600", "-32600"), answers.get(1).findValuesAsString("code"));
        assertTrue(answers.get(2).at("/error/message").asString().contains("1 to 100"));
    }

    @Test
    void everyToolSaysWhetherItWritesOrOverwrites() throws Exception {
        for (JsonNode tool : serve(request(1, "tools/list", "")).get(0).at("/result/tools")) {
            String name = tool.get("name").asString();
            assertEquals(
                    name.equals("note_read"),
                    tool.at("/annotations/readOnlyHint").asBoolean(false),
                    name);
            assertEquals(
                    List.of("task_add", "note_write").contains(name),
                    tool.at("/annotations/destructiveHint").asBoolean(true),
                    name);
            assertFalse(tool.at("/annotations/openWorldHint").asBoolean(true), name);
        }
    }

    @Test
    void aLineOfAHundredMegabytesIsDropped() throws Exception {
        byte[] megabyte = "x".repeat(1 << 20).getBytes(UTF_8);
        List<InputStream> parts = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            parts.add(new ByteArrayInputStream(megabyte));
        }
        parts.add(lines("", PING));
        List<JsonNode> answers =
                serve(new CompletableFuture<>(), new SequenceInputStream(Collections.enumeration(parts)));
        assertTrue(answers.get(0).at("/error/message").asString().contains("more than 1048576 bytes"));
        assertEquals("p", answers.get(1).get("id").asString());
    }

    @Test
    void waitsHoldUpNothingAndEndWithTheInputWhileAWriteIsFinished() throws Exception {
        try (Cluster cluster = Hearsay.builder().name("a").bind("127.0.0.1", 0).start()) {
            List<JsonNode> answers = serve(
                    CompletableFuture.completedFuture(Board.open(cluster)),
                    lines(
                            request(1, "tools/call", "\"name\":\"wait\""),
                            request(2, "tools/call", "\"name\":\"wait\""),
                            "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/cancelled\",\"params\":{\"requestId\":1}}",
                            request(
                                    3,
                                    "tools/call",
                                    "\"name\":\"note_write\",\"arguments\":{\"key\":\"k\",\"text\":\"\\ud800\"}")));
            assertEquals(
                    List.of(3),
                    answers.stream().map(answer -> answer.get("id").asInt()).toList());
            assertFalse(answers.get(0).at("/result/isError").asBoolean(), answers.toString());
        }
    }

    private static String request(int id, String method, String params) {
        return "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":{" + params + "}}";
    }

    private static InputStream lines(String... lines) {
        return new ByteArrayInputStream(String.join("\n", lines).getBytes(UTF_8));
    }

    private static List<JsonNode> serve(String... lines) throws Exception {
        return serve(new CompletableFuture<>(), lines(lines));
    }

    private static List<JsonNode> serve(CompletableFuture<Board> board, InputStream in) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new StdioTransport(new McpServer(new Tools(board, false)), new PrintStream(out, false, UTF_8)).serve(in);
        List<JsonNode> answers = new ArrayList<>();
        for (String line : out.toString(UTF_8).lines().toList()) {
            answers.add(Session.JSON.readTree(line));
        }
        return answers;
    }
}
