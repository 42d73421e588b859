package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.GoJson.object;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.tasks.Board;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** An assistant's session with its member, in virtual time. Arguments are alternating names and values. */
final class Session {
    static final ObjectMapper JSON = new ObjectMapper();

    private static final Duration BOUND = Duration.ofMinutes(2);

    final Board board;
    final McpServer server;
    CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

    private final SimulatedClusters sim;

    /** A tool's result. */
    record Said(boolean error, String text) {
        JsonNode json() {
            assertFalse(error, text);
            try {
                return JSON.readTree(text);
            } catch (JacksonException e) {
                throw new AssertionError(text, e);
            }
        }
    }

    Session(SimulatedClusters sim, int node, boolean readOnly) {
        this.sim = sim;
        this.board = Board.open(
                sim.cluster(node),
                sim.scheduler(node),
                sim.clock(node),
                new Random(node + sim.now().toNanos()));
        this.server = new McpServer(new Tools(CompletableFuture.completedFuture(board), readOnly));
    }

    /** Starts one on each machine, and lets all see each other. */
    static List<Session> all(SimulatedClusters sim) {
        List<Session> all = new ArrayList<>();
        for (int node = 0; node < sim.size(); node++) {
            all.add(new Session(sim, node, false));
        }
        all.forEach(session -> session.call("status"));
        return all;
    }

    CompletableFuture<Said> start(String tool, Object... arguments) {
        Map<String, Object> params = object("name", tool, "arguments", object(arguments));
        return server.answer(new Request(1, "tools/call", params, false), cancelled)
                .thenApply(response -> JSON.<JsonNode>valueToTree(response.message()))
                .thenApply(json -> json.has("error")
                        ? new Said(true, json.at("/error/message").asString())
                        : new Said(
                                json.at("/result/isError").asBoolean(),
                                json.at("/result/content/0/text").asString()));
    }

    Said await(CompletableFuture<Said> call) {
        return sim.await(call, BOUND);
    }

    JsonNode call(String tool, Object... arguments) {
        return await(start(tool, arguments)).json();
    }

    String add(String title, String... after) {
        return call("task_add", "title", title, "after", List.of(after))
                .get("task")
                .asString();
    }

    String stage(String id) {
        return call("status", "task", id).get("stage").asString();
    }

    String claimNext() {
        return call("claim").get("task").asString();
    }

    void assertRefused(String words, String tool, Object... arguments) {
        Said said = await(start(tool, arguments));
        assertTrue(said.error && said.text.contains(words), said.text);
    }
}
