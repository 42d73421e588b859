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
            "Shows who is here, who holds which tasks and paths, and what is ready, blocked, failed and done. Call it first.",
            new Parameter("doing", Type.TEXT, "Tell the others what you are doing, in one line."),
            new Parameter("task", Type.TEXT, "Show this task in full, with its result and history."),
            new Parameter("search", Type.TEXT, "Show only tasks that contain these words."),
            new Parameter(
                    "list",
                    Type.TEXT,
                    "Show more of: members, absent, working, ready, blocked, failed, cancelled, done or paths."),
            new Parameter("skip", Type.NUMBER, "With list: how many to skip.")),
    TASK_ADD(
            "Adds a task for any assistant in this project, and returns its id. With task, changes only the fields that you give.",
            new Parameter("title", Type.TEXT, "What to do. A short first line, then any details. A new task needs it."),
            new Parameter("after", Type.LIST, "Ids of tasks that must succeed first. [] removes all."),
            new Parameter("priority", Type.TEXT, "urgent, high, normal or low."),
            new Parameter("task", Type.TEXT, "The id of the task to change."),
            new Parameter("action", Type.TEXT, "With task alone: cancel, reopen, or take_back from its holder."),
            new Parameter("reason", Type.TEXT, "With action: why.")),
    CLAIM(
            "Takes a task, or paths that you will edit, so that nobody else does: all or nothing. Without arguments, takes the next ready task. Claims last until you release them or exit.",
            new Parameter("task", Type.TEXT, "A task's id. Give it with paths also if you already hold it."),
            new Parameter(
                    "paths",
                    Type.LIST,
                    "Files, folders or globs (* ? ** {a,b}), absolute or relative to the project's root.")),
    RELEASE(
            "Ends your work on a task and frees its paths, or frees paths. Only outcome done unblocks later tasks.",
            new Parameter("task", Type.TEXT, "A task's id."),
            new Parameter(
                    "outcome",
                    Type.TEXT,
                    "done (default with result), failed if it cannot be done, or give_back for another to try (default without)."),
            new Parameter("result", Type.TEXT, "What you did, or why you stopped, for whoever comes next."),
            new Parameter("paths", Type.LIST, "As you claimed them; \".\" for all of yours.")),
    SEND(
            "Sends a message to one assistant or to all. They get it from wait, absent ones when they return.",
            new Parameter("text", Type.REQUIRED_TEXT, "The message."),
            new Parameter("to", Type.TEXT, "A name from status. Omit for all.")),
    WAIT(
            "Waits for a message, a newly ready task, a lost claim, a path that you were refused, or the end of all work. Use it instead of polling, and with seconds 0 whenever a result has unread. Always pass cursor.",
            new Parameter(
                    "cursor",
                    Type.TEXT,
                    "The cursor from your latest wait result, or 0 if you have none. It marks that result as read."),
            new Parameter("seconds", Type.NUMBER, "At most this long, 0 to 50. Default 50.")),
    NOTE_READ(
            "Reads a shared note, or lists the notes.",
            new Parameter("key", Type.TEXT, "Omit for the list."),
            new Parameter("skip", Type.NUMBER, "For the list: how many to skip.")),
    NOTE_WRITE(
            "Writes a note that all assistants share and that outlasts this session. It replaces the versions that you have read.",
            new Parameter("key", Type.REQUIRED_TEXT, "A short name, such as design/api."),
            new Parameter("text", Type.REQUIRED_TEXT, "The note. Empty deletes it."));

    enum Type {
        TEXT,
        REQUIRED_TEXT,
        NUMBER,
        LIST
    }

    record Parameter(String name, Type type, String description) {}

    /** Gemini CLI adds this argument to every tool to order its own calls, and passes it on. */
    private static final String IGNORED_ARGUMENT = "wait_for_previous";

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

    /**
     * Returns the hints by which clients decide whether to ask their user. {@code status} can write {@code doing}, and
     * {@code wait} marks messages as read. Two tools can overwrite what others wrote.
     */
    private Map<String, Object> annotations(boolean readOnlyServer) {
        return object(
                "readOnlyHint",
                readOnlyServer || this == NOTE_READ,
                "destructiveHint",
                this == TASK_ADD || this == NOTE_WRITE,
                "idempotentHint",
                reads(),
                "openWorldHint",
                false);
    }

    /** Returns its entry in {@code tools/list}. */
    Map<String, Object> definition(boolean readOnlyServer) {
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
                annotations(readOnlyServer));
    }

    /** Checks the names of a call's arguments. */
    Arguments arguments(Map<?, ?> given) {
        List<String> names = parameters.stream().map(Parameter::name).toList();
        for (Object name : given.keySet()) {
            if (!names.contains(name.toString()) && !name.equals(IGNORED_ARGUMENT)) {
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
