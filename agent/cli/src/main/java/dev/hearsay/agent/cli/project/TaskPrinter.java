package dev.hearsay.agent.cli.project;

import dev.hearsay.agent.CommandName;
import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.assistants.TasksBody;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Claims;
import dev.hearsay.agent.tasks.Item;
import dev.hearsay.agent.tasks.Note;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.agent.tasks.Refusal;
import dev.hearsay.agent.tasks.Step;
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

    record Holding(String task, List<String> paths) {}

    record Check(List<Board.HeldPath> held) {}

    record Written(Record note, Record replaced) {}

    void board(Overview board) {
        if (json) {
            print(TasksBody.of(board, Integer.MAX_VALUE));
            return;
        }
        List<List<String>> rows = rows(board, DONE_SHOWN);
        out.println(
                rows.isEmpty()
                        ? "No tasks. Add one with: " + CommandName.text() + " tasks add TITLE"
                        : Columns.align(rows));
        if (rows.size() < board.tasks().size()) {
            out.println((board.tasks().size() - rows.size()) + " more are done or cancelled; -format=json lists all.");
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
        section(
                "Absent, but getting mail:",
                board.absent().stream().map(List::of).toList());
    }

    private static List<List<String>> rows(Overview board, int finishedShown) {
        List<List<String>> rows = new ArrayList<>();
        for (Task.Stage stage : Task.Stage.values()) {
            board.tasks(stage).stream()
                    .limit(
                            stage == Task.Stage.DONE || stage == Task.Stage.CANCELLED
                                    ? finishedShown
                                    : Integer.MAX_VALUE)
                    .forEach(task ->
                            rows.add(List.of(task.id(), stage.text(), who(task, board), priority(task) + title(task))));
        }
        return rows;
    }

    private static String priority(Task task) {
        Task.Priority priority = task.history().priority();
        return priority == Task.Priority.NORMAL ? "" : "[" + Texts.word(priority) + "] ";
    }

    void found(Overview matching) {
        either(
                TasksBody.of(matching, Integer.MAX_VALUE),
                () -> table(rows(matching, Integer.MAX_VALUE), "No task contains these words."));
    }

    private void table(List<List<String>> rows, String ifEmpty) {
        out.println(rows.isEmpty() ? ifEmpty : Columns.align(rows));
    }

    private void either(Record asJson, Runnable asText) {
        if (json) {
            print(asJson);
        } else {
            asText.run();
        }
    }

    private void line(String text) {
        out.println(PlainText.line(text));
    }

    private void section(String heading, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            out.println("\n" + heading + "\n" + Columns.align(rows));
        }
    }

    private static String who(Task task, Overview board) {
        Step latest = task.history().latest();
        return switch (task.stage()) {
            case WORKING -> task.holder();
            case READY -> "";
            case FAILED, CANCELLED -> latest == null ? "" : latest.by();
            case BLOCKED ->
                "after " + task.waitsFor().get(0)
                        + (task.waitsFor().size() > 1 ? " +" + (task.waitsFor().size() - 1) : "");
            case DONE -> board.results(task).stream().map(Item::by).collect(Collectors.joining(" and "));
        };
    }

    private static String title(Task task) {
        return firstLine(task.item());
    }

    private static String firstLine(Item item) {
        return Texts.cut(item.text().strip().lines().findFirst().orElse(""), TITLE_BYTES);
    }

    void detail(Board.Detail detail) {
        if (json) {
            print(TasksBody.task(detail));
            return;
        }
        Task task = detail.task();
        stage(task);
        if (!task.item().after().isEmpty()) {
            out.println(PlainText.line("After: " + String.join(", ", task.item().after())));
        }
        item("Added by " + task.item().by(), task.item());
        for (Step step : task.history().steps()) {
            String event = step.kind() == Step.Kind.PRIORITY
                    ? "priority set"
                    : Texts.word(step.kind()).replace('_', ' ');
            block(
                    Character.toUpperCase(event.charAt(0)) + event.substring(1) + " by " + step.by()
                            + (step.where().isEmpty() ? "" : " in " + step.where()),
                    step.at(),
                    step.text());
        }
        for (Item result : detail.results()) {
            item("Result of " + result.by() + " (members that agreed: " + result.agreed() + ")", result);
        }
    }

    private void stage(Task task) {
        line(task.id() + " is " + task.stage().text() + (task.holder().isEmpty() ? "" : ", held by " + task.holder()));
    }

    private void item(String heading, Item item) {
        block(heading, item.at(), item.text());
    }

    private void block(String heading, long at, String text) {
        line(heading + " at " + Instant.ofEpochSecond(at / 1000) + (text.isEmpty() ? "" : ":"));
        text.lines().forEach(line -> out.println("    " + PlainText.block(line)));
    }

    void added(Board.Detail detail) {
        either(TasksBody.task(detail), () -> line(detail.task().id()));
    }

    void changed(Board.Detail detail, Overview board) {
        either(TasksBody.task(detail), () -> {
            stage(detail.task());
            List<String> blocked = board.dependants(detail.task().id());
            if (detail.task().stage().isClosed() && !blocked.isEmpty()) {
                line("These stay blocked: " + String.join(", ", blocked) + ". Cancel them, or use "
                        + Refusal.command("edit -after=IDS ID") + ".");
            }
        });
    }

    void claimed(Board.Claimed claimed) {
        either(
                new Holding(claimed.task(), claimed.paths()),
                () -> line("You hold " + (claimed.task() + " " + String.join(" ", claimed.paths())).strip()
                        + " until Ctrl-C."));
    }

    void held(List<Board.HeldPath> paths, List<Claims> all) {
        either(new Check(paths), () -> {
            for (Board.HeldPath held : paths) {
                String where = all.stream()
                        .filter(claims -> claims.member().equals(held.holder()))
                        .flatMap(claims -> claims.worktrees().stream())
                        .collect(Collectors.joining(" and "));
                line(held.path() + " is held by " + held.holder()
                        + (held.claim().equals(held.path()) ? "" : " as " + held.claim())
                        + (where.isEmpty() ? "" : ", in " + where));
            }
        });
    }

    void sent(Board.Sent sent) {
        either(
                TasksBody.sent(sent),
                () -> line("Sent to "
                        + sent.to().stream()
                                .map(name -> sent.absent().contains(name) ? name + " (absent)" : name)
                                .collect(Collectors.joining(", "))
                        + ". " + Refusal.command("messages") + " shows answers."));
    }

    void messages(List<Item> messages) {
        either(TasksBody.messages(messages), () -> {
            messages.forEach(one -> item("From " + one.by() + " to " + (one.to().isEmpty() ? "all" : one.to()), one));
            if (messages.isEmpty()) {
                line("No messages.");
            }
        });
    }

    void notes(List<Note> notes) {
        either(
                TasksBody.notes(notes),
                () -> table(
                        notes.stream()
                                .map(note -> List.of(
                                        note.key(),
                                        note.others().isEmpty()
                                                ? note.current().by()
                                                : note.versions().size() + " versions",
                                        firstLine(note.current())))
                                .toList(),
                        "No notes."));
    }

    void note(Note note) {
        either(TasksBody.note(note), () -> {
            note.versions().forEach(version -> item("Written by " + version.by(), version));
            if (!note.others().isEmpty()) {
                line("These versions are concurrent. " + Refusal.command("note " + note.key() + " TEXT")
                        + " replaces them all.");
            }
        });
    }

    /** A command cannot know what its user has read, so it shows what it has replaced. */
    void written(Note note, List<Item> replaced) {
        either(
                new Written(TasksBody.note(note), TasksBody.note(new Note(note.key(), replaced))),
                () -> replaced.forEach(version -> item("Replaced what " + version.by() + " wrote", version)));
    }

    void imported(Board.Imported imported) {
        either(imported, () -> {
            line("Tasks added: " + imported.tasks() + ". Notes added: " + imported.notes() + ".");
            if (!imported.skipped().isEmpty()) {
                line("Already on the board, and left unchanged: " + String.join(", ", imported.skipped()));
            }
        });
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
