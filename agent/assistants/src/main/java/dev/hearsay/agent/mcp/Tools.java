package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.GoJson.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.Causes;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Refusal;
import dev.hearsay.agent.tasks.Task;
import dev.hearsay.agent.tasks.Texts;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out tool calls on the board. No tool runs a command or reads a file. Thread-safe. */
public final class Tools {
    private static final Logger LOG = LoggerFactory.getLogger(Tools.class);

    /** The longest wait. The TypeScript client gives up after 60 s. */
    private static final int MAX_WAIT_SECONDS = 50;

    /** A result that announces a failure, which must not count as success by default. */
    private static final Pattern SOUNDS_FAILED = Pattern.compile(
            "[^\\p{L}\\p{N}]*((FAILED|FAILURE|BLOCKED|CANCELL?ED)\\b|(?i:(fail|failed|failure|error|blocked|cancell?ed)\\s*([:,!]|[.-]?$|[.-] )|failed to ))");

    private enum Outcome {
        DONE,
        FAILED,
        GIVE_BACK
    }

    private final CompletableFuture<Board> board;

    private final boolean readOnly;

    /** Requests that wait for the board resume in any order, and only the first may name its client. */
    private final CompletableFuture<String> firstClient = new CompletableFuture<>();

    /** Offers a board. Calls wait until it is there, so a client can connect while the member still starts. */
    public Tools(CompletableFuture<Board> board, boolean readOnly) {
        this.board = board;
        this.readOnly = readOnly;
    }

    /** Completes with what the first client calls itself, which may be empty. */
    public CompletableFuture<String> client() {
        return firstClient.copy();
    }

    List<Map<String, Object>> definitions() {
        return offered().stream().map(tool -> tool.definition(readOnly)).toList();
    }

    List<Tool> offered() {
        return Arrays.stream(Tool.values())
                .filter(tool -> !readOnly || tool.reads())
                .toList();
    }

    /** Lists this member among the assistants, as soon as the board is there. */
    CompletableFuture<Board> introduce(String client) {
        firstClient.complete(client);
        String first = firstClient.join();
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
                        .thenCompose(report -> tool == Tool.WAIT ? completedFuture(report) : withUnread(open, report)))
                .thenCompose(report -> tool.reads() || tool == Tool.CLAIM || tool == Tool.WAIT || tool == Tool.SEND
                        ? withWarnings(report)
                        : completedFuture(report))
                .thenApply(report -> result(new String(JsonValues.write(report), UTF_8), false))
                .exceptionallyCompose(failure -> warnings()
                        .thenApply(all -> result(
                                explain(failure, cancelled)
                                        + all.stream()
                                                .map(one -> " Warning: " + one)
                                                .collect(Collectors.joining()),
                                true)));
    }

    /** "There is no such note" and "no task is ready" may only be true of the part of the board that this member has. */
    private CompletableFuture<List<String>> warnings() {
        return board.thenCompose(Board::warnings).exceptionally(failure -> List.of());
    }

    private CompletableFuture<Map<String, Object>> withWarnings(Map<String, Object> report) {
        return warnings().thenApply(all -> {
            report.putAll(object("warnings", Reports.orNull(all)));
            return report;
        });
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
            case SEND -> open.send(given.text("text"), given.text("to")).thenApply(Reports::sent);
            case WAIT -> {
                int seconds = Math.min(MAX_WAIT_SECONDS, given.number("seconds", MAX_WAIT_SECONDS));
                CompletableFuture<Board.News> news = open.await(Duration.ofSeconds(seconds), given.word("cursor"));
                var _ = cancelled.thenRun(() -> news.cancel(false));
                yield news.thenApply(Reports::news);
            }
            case NOTE_READ ->
                given.text("key").isBlank()
                        ? open.notes().thenApply(notes -> Reports.notes(notes, given.number("skip", 0)))
                        : open.note(given.text("key")).thenApply(Reports::note);
            case NOTE_WRITE ->
                open.writeNote(given.text("key"), given.text("text"))
                        .thenApply(note -> Reports.written(
                                given.text("key"), given.text("text").isEmpty(), note));
        };
    }

    private CompletableFuture<Map<String, Object>> status(Board open, Arguments given) {
        String task = given.text("task");
        String list = given.text("list");
        int skip = given.number("skip", 0);
        String search = given.text("search");
        if ((!task.isBlank() && !(list + search).isBlank()) || (list.isBlank() && skip > 0)) {
            throw new Refusal("Give task without list and search, and skip only with list.");
        }
        if (readOnly && !given.text("doing").isEmpty()) {
            throw new Refusal("This server is read-only. Call status without doing.");
        }
        CompletableFuture<Void> told =
                given.has("doing") && !readOnly ? open.doing(given.text("doing")) : completedFuture(null);
        return told.thenCompose(done -> !task.isBlank()
                ? open.detail(task).thenApply(Reports::detail)
                : open.overview()
                        .thenApply(all -> all.search(search))
                        .thenApply(all ->
                                list.isBlank() ? Reports.status(open.self(), all) : Reports.list(list, skip, all)));
    }

    private static CompletableFuture<Map<String, Object>> add(Board open, Arguments given) {
        String task = given.text("task");
        Board.Fields fields = new Board.Fields(
                Reports.orNull(given.text("title")),
                given.isSet("after") ? given.texts("after") : null,
                Task.Priority.parse(given.text("priority")));
        CompletableFuture<String> written;
        if (given.isSet("action")) {
            if (task.isBlank() || !fields.isEmpty()) {
                throw new Refusal("action goes with task and reason only. Change other fields in a call of their own.");
            }
            written = open.steer(
                            task,
                            Texts.choice("action", given.text("action"), Board.Action.values()),
                            given.text("reason"))
                    .thenApply(done -> task);
        } else if (given.isSet("reason")) {
            throw new Refusal("reason goes with action. Give action too, or leave reason out.");
        } else if (task.isBlank() && !given.has("title")) {
            throw new Refusal("task_add needs the argument title, or task to change one. Call it again with that.");
        } else {
            written = task.isBlank() ? open.add(fields) : open.edit(task, fields);
        }
        return written.thenCompose(open::detail).thenCompose(detail -> {
            Map<String, Object> report = Reports.changed(detail.task());
            return detail.task().stage().isClosed()
                    ? withDependants(open, detail.task().id(), report)
                    : completedFuture(report);
        });
    }

    private static CompletableFuture<Map<String, Object>> withDependants(
            Board open, String id, Map<String, Object> report) {
        return open.overview().thenApply(all -> {
            report.putAll(Reports.stopped(all.dependants(id)));
            return report;
        });
    }

    private static CompletableFuture<Map<String, Object>> claim(
            Board open, Arguments given, CompletableFuture<?> cancelled) {
        List<String> paths = given.texts("paths");
        return open.claim(given.text("task"), paths).thenCompose(claimed -> {
            boolean newTask = !claimed.task().isEmpty() && !claimed.heldBefore();
            if (cancelled.isDone() && newTask) {
                // The model never learns that it has the task.
                return open.release(claimed.task(), "The client cancelled its claim before any work began.", List.of())
                        .thenApply(released -> object());
            }
            CompletableFuture<Map<String, Object>> task = newTask
                    ? open.detail(claimed.task()).thenApply(Reports::begun)
                    : completedFuture(object("task", Reports.orNull(claimed.task())));
            return task.thenCombine(
                    open.missing(paths), (report, missing) -> Reports.claimed(report, claimed, missing));
        });
    }

    private static CompletableFuture<Map<String, Object>> release(Board open, Arguments given) {
        String task = given.text("task");
        String result = given.text("result");
        List<String> named = given.texts("paths");
        if (task.isBlank() && (given.isSet("result") || given.isSet("outcome"))) {
            throw new Refusal("A result or outcome needs its task. Give task too.");
        }
        if (task.isBlank() && named.isEmpty()) {
            throw new Refusal("Give task, paths or both.");
        }
        Outcome outcome = outcome(given);
        CompletableFuture<Board.Claimed> ended = switch (outcome) {
            case DONE -> open.finish(task, result, named);
            case FAILED -> open.fail(task, result, named);
            case GIVE_BACK -> open.release(task, result, named);
        };
        return ended.thenCompose(freed -> open.claimedPaths().thenCompose(kept -> {
            Map<String, Object> report = object(
                    outcome == Outcome.GIVE_BACK ? "released" : Texts.word(outcome),
                    Reports.orNull(freed.task()),
                    "agreed",
                    outcome == Outcome.DONE ? freed.agreed() : null,
                    "released_paths",
                    freed.paths().isEmpty() ? null : freed.paths().size(),
                    "still_claimed",
                    Reports.orNull(Reports.few(kept)));
            return outcome == Outcome.FAILED ? withDependants(open, freed.task(), report) : completedFuture(report);
        }));
    }

    private static Outcome outcome(Arguments given) {
        String result = given.text("result");
        if (!given.isSet("outcome")) {
            if (SOUNDS_FAILED.matcher(result).lookingAt()) {
                throw new Refusal(
                        "This result reads like a failure, so nothing was released. Call release again with outcome: failed, give_back, or done if the tasks after it may start.");
            }
            return result.isEmpty() ? Outcome.GIVE_BACK : Outcome.DONE;
        }
        Outcome outcome = Texts.choice("outcome", given.text("outcome"), Outcome.values());
        if (outcome != Outcome.GIVE_BACK && result.isBlank()) {
            throw new Refusal("This outcome needs result. Say there what you did, or why it failed.");
        }
        return outcome;
    }
}
