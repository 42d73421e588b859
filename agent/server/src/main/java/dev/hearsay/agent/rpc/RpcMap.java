package dev.hearsay.agent.rpc;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * One message of the RPC protocol: values by name. As in Go, whatever is missing, nil or of another type reads as the zero
 * value of the type asked for.
 */
public final class RpcMap {
    private final Map<String, @Nullable Object> values;

    RpcMap(Map<String, @Nullable Object> values) {
        this.values = values;
    }

    /** Returns the names, in the order they came. */
    public Iterable<String> names() {
        return values.keySet();
    }

    /** Returns whether a value of that name came, nil included. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns the value as it was decoded: bytes, a number, a flag, a list or a map; null if there is none. */
    @Nullable Object raw(String name) {
        return values.get(name);
    }

    /** Returns the text of that name; empty if there is none. */
    public String text(String name) {
        return values.get(name) instanceof byte[] bytes ? text(bytes) : "";
    }

    /** Returns the number of that name; 0 if there is none. */
    public long number(String name) {
        return values.get(name) instanceof Long number ? number : 0;
    }

    /** Returns the number of that name, which need not be whole; 0 if there is none. */
    public double decimal(String name) {
        return optionalDecimal(name).orElse(0);
    }

    /** Returns the number of that name; empty if there is none. */
    OptionalDouble optionalDecimal(String name) {
        return values.get(name) instanceof Number number
                ? OptionalDouble.of(number.doubleValue())
                : OptionalDouble.empty();
    }

    /** Returns the numbers in the list of that name. */
    public double[] decimals(String name) {
        return list(name).stream()
                .mapToDouble(each -> each instanceof Number number ? number.doubleValue() : 0)
                .toArray();
    }

    /** Returns the flag of that name; false if there is none. */
    public boolean flag(String name) {
        Object value = values.get(name);
        return value instanceof Boolean flag ? flag : value instanceof Long number && number != 0;
    }

    /** Returns whether bytes, or a text, came under that name. */
    public boolean isBytes(String name) {
        return values.get(name) instanceof byte[];
    }

    /** Returns the bytes of that name; none if there are none. */
    public byte[] bytes(String name) {
        return values.get(name) instanceof byte[] bytes ? bytes.clone() : new byte[0];
    }

    /** Returns the map of that name; an empty one if there is none. */
    public RpcMap map(String name) {
        return values.get(name) instanceof RpcMap map ? map : new RpcMap(Map.of());
    }

    /** Returns the maps in the list of that name. */
    public List<RpcMap> maps(String name) {
        return elements(name, RpcMap.class);
    }

    /** Returns those elements of a list that have the type. */
    <T> List<T> elements(String name, Class<T> type) {
        List<T> elements = new ArrayList<>();
        for (Object each : list(name)) {
            if (type.isInstance(each)) {
                elements.add(type.cast(each));
            }
        }
        return elements;
    }

    /** Returns the texts in the list of that name. */
    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (byte[] bytes : elements(name, byte[].class)) {
            texts.add(text(bytes));
        }
        return texts;
    }

    /** Returns this map as texts by name, in the order they came. */
    public Map<String, String> asTexts() {
        return putTexts(new LinkedHashMap<>());
    }

    /** Puts the same into that map, and returns it. */
    Map<String, String> putTexts(Map<String, String> texts) {
        for (String name : values.keySet()) {
            texts.put(name, text(name));
        }
        return texts;
    }

    private List<?> list(String name) {
        return values.get(name) instanceof List<?> list ? list : List.of();
    }

    /** Formats the value of that name for a person. */
    public String show(String name) {
        return show(values.get(name));
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns a form for people and for comparisons: keys in their order, byte strings as text. */
    @Override
    public String toString() {
        StringJoiner out = new StringJoiner(", ", "{", "}");
        values.forEach((name, value) -> out.add(name + "=" + show(value)));
        return out.toString();
    }

    private static String show(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return '"' + text(bytes) + '"';
        }
        if (value instanceof List<?> list) {
            return list.stream().map(each -> show(each)).toList().toString();
        }
        return String.valueOf(value);
    }
}
