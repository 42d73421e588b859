package dev.hearsay.agent.lean;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints maps, lists, texts and numbers as Go's {@code MarshalIndent} does, and safely for a terminal. */
public final class GoJson {
    /** Prints as null. */
    public static final Object NULL = new Object();

    private GoJson() {}

    /** Returns the value as indented JSON. */
    public static String show(Object value) {
        return GoFormat.indented(value);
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
}
