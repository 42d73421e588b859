package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.tasks.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The tools, with the words that a model reads. Together they must stay within 1,500 tokens, because every conversation
 * carries them.
 */
enum Tool {
    STATUS(
            "Shows who is here, who holds which tasks and paths, and what is ready, blocked and done. Call it first.",
            new Parameter("doing", Type.TEXT, "Tell the others what you are doing, in one line."),
            new Parameter("task", Type.TEXT, "Show this task in full, with its result."),
            new Parameter("list", Type.TEXT, "Show more of: members, working, ready, blocked, done or paths."),
            new Parameter("skip", Type.NUMBER, "With list: how many to skip.")),
    TASK_ADD(
            "Adds a task for any assistant in this project, and returns its id.",
            new Parameter("title", Type.REQUIRED_TEXT, "What to do. A short first line, then any details."),
            new Parameter("after", Type.LIST, "Ids of tasks that must be done first."),
            new Parameter("task", Type.TEXT, "Replace title and after of this task instead of adding one.")),
    CLAIM(
            "Takes a task, or paths that you will edit, so that nobody else does: all or nothing. Without arguments, takes"
                    + " the oldest ready task. Claims last until you release them or exit.",
            new Parameter("task", Type.TEXT, "A task's id."),
            new Parameter("paths", Type.LIST, "Files or folders, relative to the project's root. No wildcards.")),
    RELEASE(
            "Gives back a task, with the paths claimed with it, or paths. With result, the task is done; without, another"
                    + " assistant can take it.",
            new Parameter("task", Type.TEXT, "A task's id."),
            new Parameter("result", Type.TEXT, "What you did, for whoever builds on it."),
            new Parameter("paths", Type.LIST, "Files or folders; \".\" for all of yours.")),
    SEND(
            "Sends a message to one assistant or to all. They get it from wait.",
            new Parameter("text", Type.REQUIRED_TEXT, "The message."),
            new Parameter("to", Type.TEXT, "A name from status. Omit for all.")),
    WAIT(
            "Waits for a message, a newly ready task, a lost claim, or a path that you were refused. Use it instead of"
                    + " polling, and whenever a result has unread.",
            new Parameter("seconds", Type.NUMBER, "At most this long, 0 to 50. Default 50.")),
    NOTE_READ(
            "Reads a shared note, or lists the notes.",
            new Parameter("key", Type.TEXT, "Omit for the list."),
            new Parameter("skip", Type.NUMBER, "For the list: how many to skip.")),
    NOTE_WRITE(
            "Writes a note that all assistants share and that outlasts this session. It replaces the note with that key.",
            new Parameter("key", Type.REQUIRED_TEXT, "A short name, such as design/api."),
            new Parameter("text", Type.REQUIRED_TEXT, "The note. Empty deletes it."));

    enum Type {
        TEXT,
        REQUIRED_TEXT,
        NUMBER,
        LIST
    }

    record Parameter(String name, Type type, String description) {}

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Parameter> parameters;

    Tool(String description, Parameter... parameters) {
        this.description = description;
        this.parameters = List.of(parameters);
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a read-only server offers it. */
    boolean reads() {
        return this == STATUS || this == NOTE_READ;
    }

    /** Returns its entry in {@code tools/list}. */
    Map<String, Object> definition() {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (Parameter parameter : parameters) {
            Map<String, Object> schema = switch (parameter.type) {
                case TEXT, REQUIRED_TEXT -> object("type", "string");
                case NUMBER -> object("type", "integer");
                case LIST -> object("type", "array", "items", object("type", "string"));
            };
            schema.put("description", parameter.description);
            properties.put(parameter.name, schema);
            if (parameter.type == Type.REQUIRED_TEXT) {
                required.add(parameter.name);
            }
        }
        return object(
                "name",
                text(),
                "description",
                description,
                "inputSchema",
                object("type", "object", "properties", properties, "required", required.isEmpty() ? null : required),
                "annotations",
                this == NOTE_READ ? object("readOnlyHint", true) : null);
    }

    /** Checks the names of a call's arguments. */
    Arguments arguments(Map<?, ?> given) {
        List<String> names = parameters.stream().map(Parameter::name).toList();
        for (Object name : given.keySet()) {
            if (!names.contains(name.toString())) {
                throw new Refusal(text() + " has no argument " + Refusal.quote(name.toString()) + ". Use "
                        + String.join(", ", names) + ".");
            }
        }
        Arguments arguments = new Arguments(given);
        for (Parameter parameter : parameters) {
            if (parameter.type == Type.REQUIRED_TEXT && !arguments.has(parameter.name)) {
                throw new Refusal(text() + " needs the argument " + parameter.name + ". Call it again with that.");
            }
        }
        return arguments;
    }
}
