package dev.hearsay.agent.cli;

import dev.hearsay.agent.CommandName;
import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.routes.TasksBody;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Item;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.agent.tasks.Task;
import dev.hearsay.agent.tasks.Texts;
import java.io.PrintStream;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the task board for {@link TasksCommand}, as text or as JSON. */
record TaskPrinter(PrintStream out, boolean json) {
    private static final int TITLE_BYTES = 100;
    private static final int DONE_SHOWN = 10;

    /** One line of a watch. The kind is task, path or member. */
    private record Line(String kind, String name, String state, String who, String title) {}

    void board(Overview board) {
        if (json) {
            print(TasksBody.of(board, Integer.MAX_VALUE));
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        for (Task.Stage stage : Task.Stage.values()) {
            board.tasks(stage).stream()
                    .limit(stage == Task.Stage.DONE ? DONE_SHOWN : Integer.MAX_VALUE)
                    .forEach(task -> rows.add(List.of(task.id(), stage.text(), who(task, board), title(task))));
        }
        out.println(
                rows.isEmpty()
                        ? "No tasks. Add one with: " + CommandName.text() + " tasks add TITLE"
                        : Columns.align(rows));
        if (rows.size() < board.tasks().size()) {
            out.println((board.tasks().size() - rows.size()) + " more are done; -format=json lists all.");
        }
        if (board.unreadable() > 0) {
            out.println(board.unreadable() + " more need a later release of Hearsay.");
        }
        section(
                "Claimed paths:",
                board.paths().entrySet().stream()
                        .map(path -> List.of(path.getKey(), path.getValue()))
                        .toList());
        section(
                "Assistants:",
                board.assistants().stream()
                        .map(one -> List.of(one.name(), one.client(), one.doing()))
                        .toList());
    }

    private void section(String heading, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            out.println("\n" + heading + "\n" + Columns.align(rows));
        }
    }

    private static String who(Task task, Overview board) {
        return switch (task.stage()) {
            case WORKING -> task.holder();
            case READY -> "";
            case BLOCKED ->
                "after " + task.waitsFor().get(0)
                        + (task.waitsFor().size() > 1 ? " +" + (task.waitsFor().size() - 1) : "");
            case DONE -> board.results(task).stream().map(Item::by).collect(Collectors.joining(" and "));
        };
    }

    private static String title(Task task) {
        return Texts.cut(task.item().text().strip().lines().findFirst().orElse(""), TITLE_BYTES);
    }

    void detail(Board.Detail detail) {
        if (json) {
            print(TasksBody.task(detail));
            return;
        }
        Task task = detail.task();
        String holder = task.holder().isEmpty() ? "" : ", held by " + task.holder();
        out.println(PlainText.line(task.id() + " is " + task.stage().text() + holder));
        if (!task.item().after().isEmpty()) {
            out.println(PlainText.line("After: " + String.join(", ", task.item().after())));
        }
        item("Added by " + task.item().by(), task.item());
        for (Item result : detail.results()) {
            item("Result of " + result.by() + " (members that agreed: " + result.agreed() + ")", result);
        }
    }

    private void item(String heading, Item item) {
        out.println(PlainText.line(heading) + " at " + Instant.ofEpochSecond(item.at() / 1000) + ":");
        item.text().lines().forEach(line -> out.println("    " + PlainText.block(line)));
    }

    void added(Board.Detail detail) {
        if (json) {
            print(TasksBody.task(detail));
        } else {
            out.println(detail.task().id());
        }
    }

    void finished(Board.Detail detail) {
        if (json) {
            print(TasksBody.task(detail));
        }
    }

    /** Prints a line for all that differs. Without an earlier board, that is all but the tasks that are done. */
    void changes(@Nullable Overview before, Overview now) {
        Map<String, Line> earlier = before == null ? new LinkedHashMap<>() : lines(before);
        lines(now).forEach((key, line) -> {
            boolean old = before == null && line.kind.equals("task") && line.state.equals(Task.Stage.DONE.text());
            if (!line.equals(earlier.remove(key)) && !old) {
                print(line);
            }
        });
        earlier.values()
                .forEach(gone ->
                        print(new Line(gone.kind, gone.name, gone.kind.equals("path") ? "free" : "gone", "", "")));
        out.flush();
    }

    private static Map<String, Line> lines(Overview board) {
        List<Line> lines = new ArrayList<>();
        board.assistants().forEach(one -> lines.add(new Line("member", one.name(), "here", one.client(), one.doing())));
        board.tasks()
                .forEach(task ->
                        lines.add(new Line("task", task.id(), task.stage().text(), who(task, board), title(task))));
        board.paths().forEach((path, holder) -> lines.add(new Line("path", path, "claimed", holder, "")));
        Map<String, Line> byKey = new LinkedHashMap<>();
        lines.forEach(line -> byKey.put(line.kind + " " + line.name, line));
        return byKey;
    }

    private void print(Line line) {
        if (json) {
            out.println(GoJson.line(GoJson.object(
                    "at", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(),
                    "kind", line.kind,
                    "name", line.name,
                    "state", line.state,
                    "who", line.who,
                    "text", line.title)));
        } else {
            String time = DateTimeFormatter.ISO_LOCAL_TIME.format(
                    LocalTime.now(ZoneId.systemDefault()).withNano(0));
            String who = line.who.isEmpty() ? "" : line.who + "  ";
            out.println(PlainText.line(
                    String.format("%s  %-6s  %s  %-7s  %s%s", time, line.kind, line.name, line.state, who, line.title)
                            .strip()));
        }
    }

    private void print(Record body) {
        out.println(GoJson.show(JsonValues.read(Json.bytes(body))));
    }
}
