package dev.hearsay.agent.assistants;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.consul.ScopesTest;
import dev.hearsay.agent.http.FakeHost;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.routes.OpenApiTest;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class AssistantRoutesTest {
    private static final String LIST = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/list\"}";
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final Cluster cluster =
            Hearsay.builder().name("one").bind("127.0.0.1", 0).start();
    private final FakeHost host = new FakeHost(cluster);
    private final HttpServer server;

    AssistantRoutesTest() throws IOException {
        host.extraRoutes = AssistantRoutes::of;
        server = Site.start(cluster, host, HttpLimits.DEFAULTS);
    }

    @AfterEach
    void stop() {
        server.close();
        cluster.close();
    }

    @Test
    void eachRouteDeclaresItsScopeAndRefusesLesserTokens(@TempDir Path folder) throws Exception {
        ScopesTest.checkScopes(AssistantRoutes::of, folder);
    }

    @Test
    void theDocumentAndThePageForOperatorsNameEveryRoute() throws Exception {
        OpenApiTest.checkDocuments(AssistantRoutes::of);
    }

    @Test
    void mcpIsOffUnlessAskedForAndCanBeReadOnly() throws Exception {
        assertTrue(send(404, mcp(LIST)).at("/error/message").asString().contains("-mcp=on"));
        host.flags.put(Setting.MCP, List.of("Read-Only"));
        assertEquals(List.of("status", "note_read"), send(200, mcp(LIST)).findValuesAsString("name"));
    }

    @Test
    void mcpStandsBehindTheTokenAndTheChecksOfHostAndOrigin() throws Exception {
        host.flags.put(Setting.MCP, List.of("on"));
        host.token = "0123456789abcdef";
        String bearer = "Bearer " + host.token;
        send(401, mcp(LIST));
        send(403, mcp(LIST).header("Authorization", bearer).header("Origin", "http://example.com"));
        try (Socket socket =
                new Socket(server.address().getAddress(), server.address().getPort())) {
            String head = "POST /mcp HTTP/1.1\r\nHost: example.com\r\nConnection: close\r\nAuthorization: " + bearer;
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(UTF_8));
            assertTrue(new String(socket.getInputStream().readAllBytes(), UTF_8).contains("host_not_allowed"));
        }
        assertEquals(
                8,
                send(200, mcp(LIST).header("Authorization", bearer))
                        .at("/result/tools")
                        .size());
        assertEquals(
                -32700,
                send(400, mcp("{").header("Authorization", bearer))
                        .at("/error/code")
                        .asInt());
    }

    @Test
    void aBatchIsAnsweredUnlessItsRevisionHasNone() throws Exception {
        host.flags.put(Setting.MCP, List.of("on"));
        String batch = "[" + LIST + "," + LIST.replace(":1", ":2") + "]";
        assertEquals(List.of("1", "2"), send(200, mcp(batch)).findValuesAsString("id"));
        send(202, mcp("[{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}]"));
        send(400, mcp(batch).header("MCP-Protocol-Version", "2025-11-25"));
    }

    @Test
    void theBoardFitsItsSchemaAndRefusesWhatIsWrong() throws Exception {
        OpenApiTest.Session session =
                new OpenApiTest.Session(server, send(200, Site.request(server, "/v1/openapi.json")));
        String first = session.ask(201, "POST", "/v1/tasks", "{\"title\":\"a\"}")
                .get("id")
                .asString();
        session.ask(201, "POST", "/v1/tasks", "{\"title\":\"b\"}");
        session.ask(201, "POST", "/v1/tasks", "{\"title\":\"c\",\"after\":[\"" + first + "\"]}");
        session.ask(400, "POST", "/v1/tasks", "{\"title\":\"d\",\"after\":[\"nope\"]}");
        session.ask(400, "POST", "/v1/tasks", "{\"title\":\"d\",\"after\":[null]}");
        JsonNode board = session.ask(200, "GET", "/v1/tasks?limit=1", "");
        assertEquals(2, board.at("/ready/total").asInt());
        assertEquals(List.of("a"), board.get("ready").findValuesAsString("title"));
        assertEquals(first, board.at("/blocked/tasks/0/waits_for/0").asString());
        String task = "/v1/tasks/" + first;
        assertEquals(
                "a",
                session.ask(200, "PATCH", task, "{\"priority\":\"high\"}")
                        .get("title")
                        .asString());
        session.ask(400, "PATCH", task, "{\"priority\":\"soon\"}");
        session.ask(200, "POST", task + "/actions", "{\"action\":\"fail\",\"text\":\"no password\"}");
        assertEquals(
                first + " has failed.",
                session.ask(400, "POST", task + "/actions", "{\"action\":\"take_back\"}")
                        .at("/error/message")
                        .asString());
        assertEquals(
                List.of("failed"),
                session.ask(200, "GET", "/v1/tasks?search=password", "").findValuesAsString("stage"));
        for (String text : List.of("one", "two")) {
            session.ask(200, "POST", "/v1/board/notes", "{\"key\":\"k\",\"text\":\"" + text + "\",\"replaces\":[]}");
        }
        assertEquals(
                List.of("two", "one"),
                session.ask(200, "GET", "/v1/board/notes", "").findValuesAsString("text"));
        session.ask(400, "POST", "/v1/board/messages", "{\"text\":\"anybody?\"}");
        session.ask(200, "GET", "/v1/board/messages", "");
        host.notReady = "joining";
        session.ask(503, "GET", "/v1/tasks", "");
        session.ask(503, "GET", "/.well-known/ai-catalog.json", "");
    }

    @Test
    void aFileThatIsNoCardIsRefusedWithItsCause(@TempDir Path folder) throws IOException {
        Path card = folder.resolve("card.json");
        ConfigSource source = new ConfigSource(List.of(), Map.of(Setting.A2A_CARD, List.of(card.toString())));
        assertTrue(
                assertThrows(ConfigException.class, source::read).getMessage().contains("no such file"));
        Map<String, String> causes = Map.of(
                "{\n\"name\": }",
                "line 2, column 9",
                "{\"name\":\"a\"}",
                "supportedInterfaces",
                " ".repeat(70_000),
                "at most 65536 bytes");
        for (var cause : causes.entrySet()) {
            Files.writeString(card, cause.getKey());
            String message = assertThrows(ConfigException.class, source::read).getMessage();
            assertTrue(message.contains(cause.getValue()) && message.contains("card.json"), message);
        }
    }

    private HttpRequest.Builder mcp(String body) {
        return Site.with(Site.request(server, "/mcp"), "POST", body);
    }

    private static JsonNode send(int status, HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(status, response.statusCode(), response.body());
        return Site.JSON.readTree(response.body());
    }
}
