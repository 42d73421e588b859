package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.GoJson.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.Causes;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Refusal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out tool calls on the board. No tool runs a command or reads a file. Thread-safe. */
public final class Tools {
    private static final Logger LOG = LoggerFactory.getLogger(Tools.class);

    /** The longest wait. The TypeScript client gives up after 60 s. */
    private static final int MAX_WAIT_SECONDS = 50;

    private final CompletableFuture<Board> board;
    private final UnaryOperator<String> paths;
    private final boolean readOnly;

    /** Requests that wait for the board resume in any order, and only the first may name its client. */
    private final AtomicReference<@Nullable String> firstClient = new AtomicReference<>();

    /**
     * Offers a board. Calls wait until it is there, so a client can connect while the member still starts.
     *
     * @param paths rewrites a path that a model gives as one relative to the project's root, if it can
     */
    public Tools(CompletableFuture<Board> board, UnaryOperator<String> paths, boolean readOnly) {
        this.board = board;
        this.paths = paths;
        this.readOnly = readOnly;
    }

    List<Tool> offered() {
        return Arrays.stream(Tool.values())
                .filter(tool -> !readOnly || tool.reads())
                .toList();
    }

    /** Lists this member among the assistants, as soon as the board is there. */
    CompletableFuture<Board> introduce(String client) {
        String first = Objects.requireNonNullElse(firstClient.compareAndExchange(null, client), client);
        return readOnly
                ? board
                : board.thenCompose(open -> open.introduce(first).thenApply(done -> open));
    }

    /**
     * Completes with the call's result, which may be an error for the model. Never fails.
     *
     * @param cancelled completes if the client no longer wants the result
     */
    CompletableFuture<Map<String, Object>> call(
            Tool tool, Map<?, ?> arguments, String client, CompletableFuture<?> cancelled) {
        return introduce(client)
                .thenCompose(open -> run(open, tool, tool.arguments(arguments), cancelled)
                        .thenCompose(report -> withUnread(open, report)))
                .thenApply(report -> result(new String(JsonValues.write(report), UTF_8), false))
                .exceptionally(failure -> result(explain(failure, cancelled), true));
    }

    private CompletableFuture<Map<String, Object>> withUnread(Board open, Map<String, Object> report) {
        return readOnly
                ? completedFuture(report)
                : open.unread().thenApply(unread -> {
                    if (unread > 0) {
                        report.put("unread", unread);
                    }
                    return report;
                });
    }

    private static Map<String, Object> result(String text, boolean error) {
        return object("content", List.of(object("type", "text", "text", text)), "isError", error);
    }

    private static String explain(Throwable failure, CompletableFuture<?> cancelled) {
        Throwable cause = Causes.unwrap(failure);
        if (cause instanceof Refusal) {
            return String.valueOf(cause.getMessage());
        }
        if (!cancelled.isDone()) {
            LOG.warn("A tool call failed", cause);
        }
        return "Hearsay failed: " + cause.getMessage()
                + ". Check with status whether the call took effect, and try once more. If that fails too, tell the user.";
    }

    private CompletableFuture<Map<String, Object>> run(
            Board open, Tool tool, Arguments given, CompletableFuture<?> cancelled) {
        return switch (tool) {
            case STATUS -> status(open, given);
            case TASK_ADD -> add(open, given);
            case CLAIM -> claim(open, given, cancelled);
            case RELEASE -> release(open, given);
            case SEND -> open.send(given.text("text"), given.text("to")).thenApply(count -> object("sent_to", count));
            case WAIT -> {
                int seconds = Math.min(MAX_WAIT_SECONDS, given.number("seconds", MAX_WAIT_SECONDS));
                CompletableFuture<Board.News> news = open.await(Duration.ofSeconds(seconds));
                var unused = cancelled.thenRun(() -> news.cancel(false));
                yield news.thenApply(Reports::news);
            }
            case NOTE_READ ->
                given.text("key").isBlank()
                        ? open.notes().thenApply(notes -> Reports.notes(notes, given.number("skip", 0)))
                        : open.note(given.text("key")).thenApply(Reports::note);
            case NOTE_WRITE ->
                open.writeNote(given.text("key"), given.text("text"))
                        .thenApply(
                                done -> object(given.text("text").isEmpty() ? "deleted" : "saved", given.text("key")));
        };
    }

    private CompletableFuture<Map<String, Object>> status(Board open, Arguments given) {
        String task = given.text("task");
        String list = given.text("list");
        int skip = given.number("skip", 0);
        if (!list.isBlank() ? !task.isBlank() : skip > 0) {
            throw new Refusal("Give either task or list, and skip only with list.");
        }
        if (readOnly && !given.text("doing").isEmpty()) {
            throw new Refusal("This server is read-only. Call status without doing.");
        }
        CompletableFuture<Void> told =
                given.has("doing") && !readOnly ? open.doing(given.text("doing")) : completedFuture(null);
        return told.thenCompose(done -> !task.isBlank()
                ? open.detail(task).thenApply(Reports::detail)
                : open.overview()
                        .thenApply(all ->
                                list.isBlank() ? Reports.status(open.self(), all) : Reports.list(list, skip, all)));
    }

    private static CompletableFuture<Map<String, Object>> add(Board open, Arguments given) {
        String task = given.text("task");
        return (task.isBlank()
                        ? open.add(given.text("title"), given.texts("after"))
                        : open.change(task, given.text("title"), given.texts("after")))
                .thenCompose(open::detail)
                .thenApply(added -> object(
                        "task", added.task().id(), "stage", added.task().stage().text()));
    }

    private CompletableFuture<Map<String, Object>> claim(Board open, Arguments given, CompletableFuture<?> cancelled) {
        return open.claim(given.text("task"), paths(given)).thenCompose(claimed -> {
            if (cancelled.isDone() && !claimed.task().isEmpty()) {
                // The model never learns that it has the task.
                return open.release(claimed.task(), List.of()).thenApply(released -> object());
            }
            CompletableFuture<Map<String, Object>> task = claimed.task().isEmpty()
                    ? completedFuture(object())
                    : open.detail(claimed.task()).thenApply(Reports::detail);
            return task.thenApply(report -> {
                report.putAll(object("paths", Reports.orNull(claimed.paths()), "agreed", claimed.agreed()));
                return report;
            });
        });
    }

    private CompletableFuture<Map<String, Object>> release(Board open, Arguments given) {
        String task = given.text("task");
        List<String> named = paths(given);
        boolean finishes = !given.text("result").isEmpty();
        if (task.isBlank() && (finishes || named.isEmpty())) {
            throw new Refusal(finishes ? "A result needs its task. Give task too." : "Give task, paths or both.");
        }
        return (finishes ? open.finish(task, given.text("result"), named) : open.release(task, named))
                .thenCompose(freed -> open.claimedPaths()
                        .thenApply(kept -> object(
                                finishes ? "done" : "released",
                                Reports.orNull(freed.task()),
                                "agreed",
                                finishes ? freed.agreed() : null,
                                "released_paths",
                                freed.paths().isEmpty() ? null : freed.paths().size(),
                                "still_claimed",
                                Reports.orNull(Reports.few(kept)))));
    }

    private List<String> paths(Arguments given) {
        return given.texts("paths").stream().map(paths).toList();
    }
}
