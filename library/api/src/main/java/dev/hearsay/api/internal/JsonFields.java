package dev.hearsay.api.internal;

import dev.hearsay.core.Bytes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds maps of texts, numbers, booleans, lists and such maps, which every JSON library can write without
 * configuration. Names and forms are those of the agent's HTTP interface. Nothing in them is null.
 */
public final class JsonFields {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** Adds a text, number, boolean or map. */
    public JsonFields with(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** Adds bytes as Base64, and also as text if they are UTF-8. */
    public JsonFields with(String name, Bytes value) {
        String text = value.text();
        if (Bytes.of(text).equals(value)) {
            fields.put(name, text);
        }
        fields.put(name + "_base64", Base64.getEncoder().encodeToString(value.toArray()));
        return this;
    }

    /** Adds a copy as a plain list, because a JSON library need not know every collection. */
    public JsonFields with(String name, Collection<?> values) {
        fields.put(name, Collections.unmodifiableList(new ArrayList<>(values)));
        return this;
    }

    /** Returns the fields in the order in which they were added. Immutable. */
    public Map<String, Object> map() {
        return Collections.unmodifiableMap(fields);
    }

    /** Returns the answers to a query as a list. */
    public static List<Map<String, Object>> answers(Map<String, Bytes> answers) {
        List<Map<String, Object>> all = new ArrayList<>(answers.size());
        answers.forEach((from, payload) -> all.add(
                new JsonFields().with("from", from).with("payload", payload).map()));
        return all;
    }
}
