package dev.hearsay.agent.mcp;

import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Refusal;
import java.util.List;
import java.util.Map;

/**
 * The arguments of a tool call. Models often send null for "absent", a number in quotes, or one string for a list. These
 * have one meaning, and are accepted.
 */
record Arguments(Map<?, ?> values) {
    boolean has(String name) {
        return values.containsKey(name) && values.get(name) != JsonValues.NULL;
    }

    /** Returns a string; empty if it is absent. */
    String text(String name) {
        if (!has(name)) {
            return "";
        }
        if (values.get(name) instanceof String text) {
            return text;
        }
        throw new Refusal(name + " must be a string. Put it in quotes.");
    }

    /** Returns a list of strings; empty if it is absent. */
    List<String> texts(String name) {
        Object value = has(name) ? values.get(name) : List.of();
        if (value instanceof String one && !one.strip().startsWith("[")) {
            return one.isBlank() ? List.of() : List.of(one);
        }
        if (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
            return list.stream().map(String.class::cast).toList();
        }
        throw new Refusal(name + " must be an array of strings, such as [\"a\", \"b\"].");
    }

    /** Returns a whole number that is not negative, or {@code otherwise} if it is absent. */
    int number(String name, int otherwise) {
        if (!has(name)) {
            return otherwise;
        }
        String text = String.valueOf(values.get(name)).strip().replaceFirst("\\.0*$", "");
        if (!text.matches("[0-9]{1,9}")) {
            throw new Refusal(name + " must be a whole number, 0 or more.");
        }
        return Integer.parseInt(text);
    }
}
