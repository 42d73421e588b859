package dev.hearsay.agent.tasks;

import static dev.hearsay.agent.lean.GoJson.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.lean.JsonValues;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tasks and notes as JSON Lines, in the format of agent/assistants/design/task-board.md. An instance reads one file, and checks all of it before
 * anything is written.
 */
final class BoardFile {
    private static final int VERSION = 1;
    private static final int MAX_NAME_BYTES = 255;
    private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9_.-]{0,59}");

    record StoredTask(String id, Item item, List<Item> results, List<Step> steps) {}

    final Map<String, StoredTask> tasks = new LinkedHashMap<>();
    final Map<String, List<Item>> notes = new LinkedHashMap<>();

    private final Map<String, Integer> lineOfTask = new HashMap<>();
    private final Author author;

    private BoardFile(Author author) {
        this.author = author;
    }

    /** Returns the lines. Tasks are ordered by age, so that two exports differ only where the board has changed. */
    static List<String> write(Overview board, List<Note> notes) {
        if (board.unreadable() > 0) {
            throw new Refusal(board.unreadable() + " tasks need a later release of Hearsay. Export with that release.");
        }
        Stream<Map<String, Object>> taskLines = board.tasks().stream()
                .sorted(Comparator.comparingLong((Task task) -> task.item().at())
                        .thenComparing(Task::id))
                .map(task -> line(task, board.results(task)));
        Stream<Map<String, Object>> noteLines = notes.stream()
                .flatMap(note -> note.versions().stream()
                        .map(one -> object(
                                "v",
                                VERSION,
                                "note",
                                note.key(),
                                "text",
                                one.text(),
                                "by",
                                one.by(),
                                "at",
                                time(one.at()))));
        return Stream.concat(taskLines, noteLines)
                .map(line -> new String(JsonValues.write(line), UTF_8))
                .toList();
    }

    private static Map<String, Object> line(Task task, List<Item> results) {
        Item item = task.item();
        List<?> resultRows = results.stream()
                .map(one -> object("text", one.text(), "by", one.by(), "at", time(one.at()), "agreed", one.agreed()))
                .toList();
        List<?> stepRows = task.history().steps().stream()
                .map(one -> object(
                        "event",
                        Texts.word(one.kind()),
                        "text",
                        one.text(),
                        "by",
                        one.by(),
                        "at",
                        time(one.at()),
                        "where",
                        one.where()))
                .toList();
        return object(
                "v",
                VERSION,
                "task",
                task.id(),
                "title",
                item.text(),
                "state",
                state(task),
                "priority",
                Texts.word(task.history().priority()),
                "after",
                item.after(),
                "by",
                item.by(),
                "at",
                time(item.at()),
                "results",
                resultRows,
                "history",
                stepRows);
    }

    private static String state(Task task) {
        return task.stage().isClosed() ? task.stage().text() : "open";
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    /**
     * Parses a file.
     *
     * @param onBoard whether the board has a task, which those in the file may then come after
     * @throws Refusal whose message begins with the line
     */
    static BoardFile read(String text, Author author, Predicate<String> onBoard) {
        BoardFile file = new BoardFile(author);
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            try {
                if (!line.isBlank()) {
                    file.add(JsonValues.fields(JsonValues.read(line.getBytes(UTF_8))), number);
                }
            } catch (IllegalArgumentException e) {
                throw at(
                        number,
                        "This is not JSON (" + String.valueOf(e.getMessage()).replaceFirst("^line 1, ", "")
                                + "). Write one object on each line.");
            } catch (Refusal e) {
                throw at(number, e.reason());
            }
        }
        file.checkOrder(onBoard);
        return file;
    }

    private static Refusal at(int line, String reason) {
        return new Refusal("line " + line + ": " + reason);
    }

    private void add(Map<?, ?> json, int line) {
        if (number(json, "v", VERSION) != VERSION) {
            throw new Refusal("This release reads only \"v\": " + VERSION + ". Use the release that wrote the file.");
        }
        if (json.containsKey("note")) {
            only(json, "v", "note", "text", "by", "at");
            notes.computeIfAbsent(Notes.key(text(json, "note", "")), key -> new ArrayList<>())
                    .add(item(json, "text", Board.MAX_NOTE_BYTES));
            return;
        }
        StoredTask task = task(json);
        Integer first = lineOfTask.putIfAbsent(task.id, line);
        if (first != null) {
            throw new Refusal(task.id + " is also on line " + first + ". Give each task its own id.");
        }
        tasks.put(task.id, task);
    }

    private StoredTask task(Map<?, ?> json) {
        String id = TaskGraph.id(text(json, "task", ""));
        if (!ID.matcher(id).matches()) {
            throw new Refusal(
                    "A line needs \"note\", or \"task\" with an id of 1 to 60 letters, digits and _ . - as in {\"task\":\"schema\",\"title\":\"Design the schema\"}.");
        }
        only(json, "v", "task", "title", "state", "priority", "after", "by", "at", "results", "history");
        Item item = item(json, "title", Board.MAX_TEXT_BYTES)
                .withAfter(Plan.ids(
                        list(json, "after").stream().map(String::valueOf).toList()));
        List<Item> results = list(json, "results").stream()
                .map(one -> item(only(one, "text", "by", "at", "agreed"), "text", Board.MAX_TEXT_BYTES))
                .toList();
        if (results.stream().map(Item::by).distinct().count() < results.size()) {
            throw new Refusal("Two results have the same author. Join them, or give each its own \"by\".");
        }
        List<Step> steps = new ArrayList<>();
        list(json, "history")
                .forEach(one -> steps.add(step(only(one, "event", "text", "by", "at", "where"), steps.size() + 1)));
        History history = History.of(steps);
        Task.Priority priority = Task.Priority.parse(text(json, "priority", ""));
        if (priority != null && priority != history.priority()) {
            steps.add(author.step(history, Step.Kind.PRIORITY, Texts.word(priority)));
        }
        String state = state(TaskGraph.task(id, item, history, any -> !results.isEmpty(), any -> ""));
        if (!text(json, "state", state).equalsIgnoreCase(state)) {
            throw new Refusal(
                    "By its results and history, " + id + " is " + state + ". Change those, or leave out state.");
        }
        return new StoredTask(id, item, results, steps);
    }

    private Step step(Map<?, ?> json, int number) {
        return new Step(
                Texts.choice("event", text(json, "event", ""), Step.Kind.values()),
                number,
                by(json),
                millis(json),
                Texts.optional("where", text(json, "where", ""), Board.MAX_TEXT_BYTES),
                Texts.optional("text", text(json, "text", ""), Board.MAX_TEXT_BYTES));
    }

    private Item item(Map<?, ?> json, String field, int maxBytes) {
        String text = text(json, field, "");
        Texts.check(field, text, maxBytes);
        return new Item(by(json), millis(json), text, List.of(), number(json, "agreed", 0), "");
    }

    private String by(Map<?, ?> json) {
        String by = text(json, "by", author.name);
        Texts.check("by", by, MAX_NAME_BYTES);
        return by;
    }

    private long millis(Map<?, ?> json) {
        try {
            return json.containsKey("at") ? Instant.parse(text(json, "at", "")).toEpochMilli() : author.stamp();
        } catch (DateTimeException | ArithmeticException e) {
            throw new Refusal("at must be a time such as 2026-01-31T12:00:00Z.");
        }
    }

    /** Takes away the tasks that wait for no other, until none is left or the rest wait in a circle. */
    private void checkOrder(Predicate<String> onBoard) {
        Map<String, Integer> waiting = new LinkedHashMap<>();
        Map<String, List<String>> dependants = new HashMap<>();
        for (StoredTask task : tasks.values()) {
            for (String earlier :
                    task.item.after().stream().filter(onBoard.negate()).toList()) {
                if (!tasks.containsKey(earlier)) {
                    throw at(
                            lineOfTask.getOrDefault(task.id, 0),
                            "There is no task " + Refusal.quote(earlier)
                                    + " in the file or on the board. Add it, or leave it out of after.");
                }
                waiting.merge(task.id, 1, Integer::sum);
                dependants.computeIfAbsent(earlier, id -> new ArrayList<>()).add(task.id);
            }
        }
        Deque<String> free = new ArrayDeque<>(tasks.keySet());
        free.removeIf(waiting::containsKey);
        while (!free.isEmpty()) {
            for (String id : dependants.getOrDefault(free.remove(), List.of())) {
                waiting.merge(id, -1, Integer::sum);
                if (waiting.remove(id, 0)) {
                    free.add(id);
                }
            }
        }
        if (!waiting.isEmpty()) {
            throw at(
                    lineOfTask.getOrDefault(waiting.keySet().iterator().next(), 0),
                    "These tasks are in a circle or wait for one: "
                            + Texts.cut(String.join(", ", waiting.keySet()), 200) + ". Change their after.");
        }
    }

    private static Map<?, ?> only(Object value, String... names) {
        Map<?, ?> json = JsonValues.fields(value);
        for (Object name : json.keySet()) {
            if (!List.of(names).contains(name.toString())) {
                throw new Refusal("There is no field " + Refusal.quote(name.toString()) + ". Use "
                        + String.join(", ", names) + ".");
            }
        }
        return json;
    }

    private static String text(Map<?, ?> json, String name, String otherwise) {
        return field(json, name, String.class, "a string", otherwise);
    }

    private static int number(Map<?, ?> json, String name, int otherwise) {
        return field(json, name, Integer.class, "a whole number", otherwise);
    }

    private static List<?> list(Map<?, ?> json, String name) {
        return field(json, name, List.class, "an array", List.of());
    }

    @SuppressWarnings("ReferenceEquality")
    private static <T> T field(Map<?, ?> json, String name, Class<T> type, String expected, T otherwise) {
        Object value = json.get(name);
        if (value == null || value == JsonValues.NULL) {
            return otherwise;
        }
        if (!type.isInstance(value)) {
            throw new Refusal(name + " must be " + expected + ".");
        }
        return type.cast(value);
    }
}
