package dev.hearsay.agent.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Refusal;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The arguments of a tool call. Models often send null for "absent", a number in quotes, one string for a list, or
 * a list as JSON text. These have one meaning, and are accepted.
 */
record Arguments(Map<?, ?> values) {
    /** How a list of strings begins, unlike the path {@code [id]/page.tsx}. */
    private static final Pattern JSON_LIST = Pattern.compile("\\s*\\[\\s*[\"'\\]]");

    @SuppressWarnings("ReferenceEquality")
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

    /** Returns a stripped string that may have been sent as a number; empty if it is absent. */
    String word(String name) {
        return values.get(name) instanceof Number number
                ? number.toString()
                : text(name).strip();
    }

    /** Returns a list of strings; empty if it is absent. */
    List<String> texts(String name) {
        Object value = has(name) ? values.get(name) : List.of();
        if (value instanceof String one) {
            if (!JSON_LIST.matcher(one).lookingAt()) {
                return one.isBlank() ? List.of() : List.of(one);
            }
            value = parse(one);
        }
        if (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
            return list.stream().map(String.class::cast).toList();
        }
        throw new Refusal(name + " must be an array of strings, such as [\"a\", \"b\"].");
    }

    private static Object parse(String json) {
        try {
            return JsonValues.read(json.getBytes(UTF_8));
        } catch (IllegalArgumentException e) {
            return json;
        }
    }

    /** Returns whether it is there, and is more than the empty string that some models send for "absent". */
    boolean isSet(String name) {
        return has(name) && !"".equals(values.get(name));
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
