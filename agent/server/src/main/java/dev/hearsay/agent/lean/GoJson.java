package dev.hearsay.agent.lean;

import dev.hearsay.agent.PlainText;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prints maps, lists, texts and numbers as indented JSON, byte for byte as Go's {@code MarshalIndent} does. Output only, a
 * page of code: a library would double the start of a short command.
 */
public final class GoJson {
    /** Prints as null. */
    public static final Object NULL = new Object();

    private GoJson() {}

    /** Returns the value as indented JSON. */
    public static String show(Object value) {
        StringBuilder out = new StringBuilder();
        write(out, value, "\n");
        return out.toString();
    }

    /** Builds an ordered, mutable object from alternating names and values. It leaves out names whose value is null. */
    public static Map<String, Object> object(@Nullable Object... namesAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            Object value = namesAndValues[i + 1];
            if (value != null) {
                object.put(String.valueOf(namesAndValues[i]), value);
            }
        }
        return object;
    }

    /** Returns the map as one line of JSON. */
    public static String line(Map<String, ?> map) {
        // A line feed in a text is escaped, so each one here is layout.
        return show(map).replaceAll(",\n *", ", ").replaceAll("\n *", "");
    }

    private static void write(StringBuilder out, Object value, String newline) {
        if (value == NULL) {
            out.append("null");
        } else if (value instanceof Map<?, ?> map) {
            writeMap(out, map, newline);
        } else if (value instanceof Collection<?> list) {
            writeList(out, list, newline);
        } else if (value instanceof Number || value instanceof Boolean) {
            out.append(value);
        } else {
            quote(out, String.valueOf(value));
        }
    }

    private static void writeMap(StringBuilder out, Map<?, ?> map, String newline) {
        out.append('{');
        Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<?, ?> entry = entries.next();
            out.append(newline).append("  ");
            quote(out, String.valueOf(entry.getKey()));
            out.append(": ");
            write(out, entry.getValue(), newline + "  ");
            out.append(entries.hasNext() ? "," : "");
        }
        out.append(map.isEmpty() ? "" : newline).append('}');
    }

    private static void writeList(StringBuilder out, Collection<?> list, String newline) {
        out.append('[');
        Iterator<?> items = list.iterator();
        while (items.hasNext()) {
            out.append(newline).append("  ");
            write(out, items.next(), newline + "  ");
            out.append(items.hasNext() ? "," : "");
        }
        out.append(list.isEmpty() ? "" : newline).append(']');
    }

    private static void quote(StringBuilder out, String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> out.append('\\').append(c);
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (PlainText.isControl(c) || c == '<' || c == '>' || c == '&') {
                        out.append(String.format("\\u%04x", (int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        out.append('"');
    }
}
