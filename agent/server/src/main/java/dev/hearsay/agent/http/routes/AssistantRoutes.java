package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;

import dev.hearsay.agent.A2aCards;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.mcp.HttpTransport;
import dev.hearsay.agent.mcp.McpServer;
import dev.hearsay.agent.mcp.Tools;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Refusal;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The routes for AI assistants and those who steer them: MCP, the task board, and the catalog of A2A cards. */
final class AssistantRoutes {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 10_000;

    private final Cluster cluster;
    private final RunningAgent agent;

    /** Both are made on first use, so that an agent without assistants pays nothing for them. */
    private @Nullable Board board;

    private @Nullable HttpTransport transport;

    record NewTask(
            @Field("What to do") String title,

            @Field(value = "Ids of the tasks that must be done first", optional = true) @Nullable List<String> after) {}

    AssistantRoutes(HttpContext context) {
        this.cluster = context.cluster();
        this.agent = context.agent();
    }

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/tasks", "The task board", this::list)
                        .parameter("limit", "the most tasks of each stage, 1 to " + MAX_LIMIT + "; 100 by default")
                        .answers(200, TasksBody.class),
                Route.of(POST, "/v1/tasks", "Adds a task", this::add)
                        .takes(NewTask.class)
                        .answers(201, TasksBody.TaskBody.class),
                Route.of(POST, "/mcp", "A message of the Model Context Protocol, in JSON; needs -mcp", this::mcp)
                        .takesStream()
                        .answers(Route.JSON),
                Route.of(GET, "/.well-known/ai-catalog.json", "The A2A cards of the live members", this::catalog)
                        .answers(Route.JSON),
                Route.of(GET, "/.well-known/ard.json", "The same catalog, where ARD looks for it", this::catalog)
                        .answers(Route.JSON));
    }

    private void list(Call call) throws IOException, Problem {
        int limit = call.number("limit", DEFAULT_LIMIT, 1, MAX_LIMIT);
        call.reply(200, TasksBody.of(call.await(board().overview()), limit));
    }

    private void add(Call call) throws IOException, Problem {
        NewTask task = call.body(NewTask.class);
        Board open = board();
        Board.Detail added = call.await(
                open.add(task.title(), task.after() == null ? List.of() : task.after())
                        .thenCompose(open::detail),
                failure -> failure instanceof Refusal ? new Problem(400, "refused", failure) : null);
        call.reply(201, TasksBody.task(added));
    }

    private void mcp(Call call) throws IOException, Problem, InterruptedException, ExecutionException {
        String mode = agent.settings().text(Setting.MCP);
        if (mode.equalsIgnoreCase("off")) {
            throw new Problem(404, "not_found", "MCP is off: start the agent with -mcp=on or -mcp=read-only");
        }
        transport(!mode.equalsIgnoreCase("on")).serve(call);
    }

    private void catalog(Call call) throws IOException, Problem {
        requireState();
        call.reply(Route.JSON, JsonValues.write(A2aCards.catalog(cluster)));
    }

    private HttpTransport transport(boolean readOnly) throws Problem {
        Board open = board();
        synchronized (this) {
            if (transport == null) {
                Tools tools = new Tools(CompletableFuture.completedFuture(open), path -> path, readOnly);
                transport = new HttpTransport(new McpServer(tools));
            }
            return transport;
        }
    }

    private Board board() throws Problem {
        requireState();
        synchronized (this) {
            if (board == null) {
                board = agent.openBoard(cluster);
            }
            return board;
        }
    }

    /** An empty board or catalog must not stand for one that has not arrived yet. */
    private void requireState() throws Problem {
        if (!cluster.state().config().enabled()) {
            throw new Problem(409, "state_off", "this needs shared state, which the agent's -state=false turns off");
        }
        JoinCheck.require(agent);
    }
}
