package dev.hearsay.agent.assistants;

import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.PATCH;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static java.util.Objects.requireNonNullElse;

import dev.hearsay.agent.A2aCards;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.routes.HttpContext;
import dev.hearsay.agent.http.routes.JoinCheck;
import dev.hearsay.agent.http.routes.RunningAgent;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.mcp.HttpTransport;
import dev.hearsay.agent.mcp.McpServer;
import dev.hearsay.agent.mcp.Tools;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Note;
import dev.hearsay.agent.tasks.Refusal;
import dev.hearsay.agent.tasks.Task;
import dev.hearsay.agent.tasks.Texts;
import dev.hearsay.api.Cluster;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The routes for AI assistants and those who steer them: MCP, the task board, and the catalog of A2A cards. */
public final class AssistantRoutes {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 10_000;

    private final Cluster cluster;
    private final RunningAgent agent;

    /** Both are made on first use, so that an agent without assistants pays nothing for them. */
    private @Nullable Board board;

    private @Nullable HttpTransport transport;

    record NewTask(
            @Field("What to do") String title,

            @Field(value = "Ids of the tasks that must be done first", optional = true) @Nullable List<String> after,

            @Field(value = "urgent, high, normal or low", optional = true) @Nullable String priority) {}

    record TaskEdit(
            @Field(value = "What to do", optional = true) @Nullable String title,

            @Field(value = "Ids of the tasks that must be done first", optional = true) @Nullable List<String> after,

            @Field(value = "urgent, high, normal or low", optional = true) @Nullable String priority) {}

    record TaskAction(
            @Field("done, fail, cancel, reopen or take_back")
            String action,

            @Field(value = "The result or the reason; done and fail need it", optional = true) @Nullable String text) {}

    record NewBoardMessage(
            String text,

            @Field(value = "An assistant's name; all by default", optional = true) @Nullable String to) {}

    record NoteWrite(
            String key,
            @Field("Empty deletes the note") String text,

            @Field("Ids of the versions that it replaces; the others stay")
            List<String> replaces) {}

    private enum Action {
        DONE,
        FAIL,
        CANCEL,
        REOPEN,
        TAKE_BACK
    }

    private AssistantRoutes(HttpContext context, @Nullable Board board) {
        this.cluster = context.cluster();
        this.agent = context.agent();
        this.board = board;
    }

    /** Returns the routes, which open the node's board on first use. */
    public static List<Route> of(HttpContext context) {
        return new AssistantRoutes(context, null).routes();
    }

    /** Returns the routes of a board that is open already. A node can have only one. */
    public static List<Route> of(HttpContext context, Board board) {
        return new AssistantRoutes(context, board).routes();
    }

    private List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/tasks", "The task board", this::list)
                        .parameter("limit", "the most tasks of each stage, 1 to " + MAX_LIMIT + "; 100 by default")
                        .parameter("search", "only the tasks that contain all of these words")
                        .answers(200, TasksBody.class),
                Route.of(POST, "/v1/tasks", "Adds a task", this::add)
                        .takes(NewTask.class)
                        .answers(201, TasksBody.TaskBody.class),
                Route.of(PATCH, "/v1/tasks/{id}", "Changes the given fields of a task", this::edit)
                        .takes(TaskEdit.class)
                        .answers(200, TasksBody.TaskBody.class),
                Route.of(POST, "/v1/tasks/{id}/actions", "Finishes, cancels, reopens or takes back a task", this::act)
                        .takes(TaskAction.class)
                        .answers(200, TasksBody.TaskBody.class),
                Route.of(GET, "/v1/board/messages", "The assistants' messages", this::messages)
                        .answers(200, TasksBody.BoardMessagesBody.class),
                Route.of(POST, "/v1/board/messages", "Sends a message to assistants", this::send)
                        .takes(NewBoardMessage.class)
                        .answers(200, TasksBody.RecipientsBody.class),
                Route.of(GET, "/v1/board/notes", "The assistants' notes", this::notes)
                        .answers(200, TasksBody.NotesBody.class),
                Route.of(POST, "/v1/board/notes", "Writes or deletes a note", this::writeNote)
                        .takes(NoteWrite.class)
                        .answers(200, TasksBody.NoteBody.class),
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
        call.reply(
                200,
                TasksBody.of(
                        call.await(board().overview()).search(requireNonNullElse(call.parameter("search"), "")),
                        limit));
    }

    private void add(Call call) throws IOException, Problem {
        NewTask task = call.body(NewTask.class);
        call.reply(
                201,
                TasksBody.task(ask(
                        call,
                        open -> open.add(new Board.Fields(
                                        task.title(), task.after(), Task.Priority.parse(task.priority())))
                                .thenCompose(open::detail))));
    }

    private void edit(Call call) throws IOException, Problem {
        TaskEdit edit = call.body(TaskEdit.class);
        change(
                call,
                (open, id) -> open.edit(
                        id, new Board.Fields(edit.title(), edit.after(), Task.Priority.parse(edit.priority()))));
    }

    private void act(Call call) throws IOException, Problem {
        TaskAction asked = call.body(TaskAction.class);
        String text = requireNonNullElse(asked.text(), "");
        change(call, (open, id) -> switch (Texts.choice("action", asked.action(), Action.values())) {
            case DONE -> open.finish(id, text, List.of());
            case FAIL -> open.fail(id, text, List.of());
            case CANCEL -> open.steer(id, Board.Action.CANCEL, text);
            case REOPEN -> open.steer(id, Board.Action.REOPEN, text);
            case TAKE_BACK -> open.steer(id, Board.Action.TAKE_BACK, text);
        });
    }

    private void change(Call call, BiFunction<Board, String, CompletableFuture<?>> change) throws IOException, Problem {
        String id = call.path("id");
        call.reply(200, TasksBody.task(ask(call, open -> change.apply(open, id).thenCompose(done -> open.detail(id)))));
    }

    private void messages(Call call) throws IOException, Problem {
        call.reply(200, TasksBody.messages(ask(call, Board::messages)));
    }

    private void send(Call call) throws IOException, Problem {
        NewBoardMessage message = call.body(NewBoardMessage.class);
        call.reply(
                200,
                TasksBody.sent(ask(call, open -> open.send(message.text(), requireNonNullElse(message.to(), "")))));
    }

    private void notes(Call call) throws IOException, Problem {
        call.reply(200, TasksBody.notes(ask(call, Board::notes)));
    }

    private void writeNote(Call call) throws IOException, Problem {
        NoteWrite note = call.body(NoteWrite.class);
        call.reply(
                200,
                TasksBody.note(ask(
                        call,
                        open -> open.writeNote(
                                note.key(),
                                note.text(),
                                version -> note.replaces().contains(Note.id(version))))));
    }

    private <T> T ask(Call call, Function<Board, CompletableFuture<T>> request) throws Problem {
        return call.await(
                CompletableFuture.completedFuture(board()).thenCompose(request),
                failure -> failure instanceof Refusal refusal ? new Problem(400, "refused", refusal.reason()) : null);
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
                Tools tools = new Tools(CompletableFuture.completedFuture(open), readOnly);
                transport = new HttpTransport(new McpServer(tools));
            }
            return transport;
        }
    }

    private Board board() throws Problem {
        requireState();
        synchronized (this) {
            if (board == null) {
                board = Board.open(cluster);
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
