package dev.hearsay.api.internal;

import static dev.hearsay.api.internal.MapperJson.call;

import dev.hearsay.api.Codec;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Refuses JSON that cannot be read, or loses a part when it is read and written again. It compares only where the JSON
 * has data, because the data itself may differ without a loss, as that of a getter which asks the clock does.
 */
final class ReadBack {
    private static final String ADVICE = ". Annotate an interface or a base class with"
            + " @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME) and @JsonSubTypes, give a map keys such as String or"
            + " Instant, and give each property a setter, a parameter of the constructor, or @JsonIgnore."
            + " If only other classes read this JSON, use Codec.of with your mapper";

    private ReadBack() {}

    /** Returns the JSON if the conversion, which reads and writes it, loses nothing. */
    static byte[] checked(Object mapper, byte[] json, Codec.Conversion<byte[], byte[]> readAndWrite) throws Exception {
        byte[] again;
        try {
            again = readAndWrite.apply(json);
        } catch (Exception e) {
            throw new IllegalArgumentException("it would not come back" + ADVICE + ". Jackson says: " + e, e);
        }
        if (!Arrays.equals(json, again)) {
            Map<String, Integer> kept = places(mapper, again);
            places(mapper, json).forEach((place, count) -> {
                if (kept.getOrDefault(place, 0) < count) {
                    throw new IllegalArgumentException("its part " + place + " would not come back" + ADVICE);
                }
            });
        }
        return json;
    }

    /** Counts the scalars other than null by their paths. A path has no numbers, because a set may change its order. */
    private static Map<String, Integer> places(Object mapper, byte[] json) throws Exception {
        Map<String, Integer> places = new HashMap<>();
        try (var parser = (AutoCloseable) call(mapper, "createParser", (Object) json)) {
            Class<?> type = parser.getClass();
            Method next = type.getMethod("nextToken");
            Method context =
                    type.getMethod(type.getName().startsWith("tools.") ? "streamReadContext" : "getParsingContext");
            Method path = context.getReturnType().getMethod("pathAsPointer");
            for (Object token = next.invoke(parser); token != null; token = next.invoke(parser)) {
                if (token.toString().startsWith("VALUE_") && !token.toString().equals("VALUE_NULL")) {
                    String place = path.invoke(context.invoke(parser)).toString();
                    places.merge(place.replaceAll("/\\d+(?=/|$)", "/*"), 1, Integer::sum);
                }
            }
        }
        return places;
    }
}
