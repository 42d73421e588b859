package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;

/**
 * Converts an application's values to bytes and back. All members that use a collection need codecs that understand
 * each other. Any thread may call a codec. It may keep and change the arrays that it is given, and reuse
 * the array that it returns, which Hearsay copies before the calling thread goes on.
 *
 * @param <V> the type of the values
 */
public interface Codec<V> {
    /** Text in UTF-8. */
    Codec<String> TEXT = new Codec<>() {
        @Override
        public byte[] encode(String value) {
            return requireNonNull(value, "value is null").getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            return new String(requireNonNull(bytes, "bytes is null"), StandardCharsets.UTF_8);
        }
    };

    /** Bytes, unchanged. */
    Codec<byte[]> BYTES = new Codec<>() {
        @Override
        public byte[] encode(byte[] value) {
            return requireNonNull(value, "value is null").clone();
        }

        @Override
        public byte[] decode(byte[] bytes) {
            return requireNonNull(bytes, "bytes is null");
        }
    };

    /** Returns the bytes of a value. Equal elements of a set must have equal bytes, apart from the order within JSON. */
    byte[] encode(V value);

    /**
     * Returns the value of these bytes.
     *
     * @throws IllegalArgumentException if they are not understood: another version of the program may have written them
     */
    V decode(byte[] bytes);

    /**
     * Returns a codec of two functions. If one throws or returns null, the codec throws {@link IllegalArgumentException}.
     *
     * <pre>{@code
     * Codec<Order> orders = Codec.of(Order::toByteArray, Order::parseFrom);
     * }</pre>
     */
    static <V> Codec<V> of(Conversion<? super V, byte[]> encode, Conversion<byte[], ? extends V> decode) {
        return new FunctionCodec<>(requireNonNull(encode, "encode is null"), requireNonNull(decode, "decode is null"));
    }

    /**
     * Returns a codec for JSON in UTF-8. It needs Jackson 3.1 or later, which the application must bring. It ignores unknown fields,
     * orders maps by key, and writes enum constants by name and times in ISO 8601. A time keeps its offset, but not its region. Of Jackson's modules, it uses only those for Kotlin,
     * for Scala and for the data types of other libraries, such as Guava's.
     *
     * <p>It also reads what Hearsay 0.10.0 wrote with Jackson 2 or 3, and neither encodes nor decodes a class that it could misread,
     * such as one with the {@code @JsonNaming} of Jackson 2. Because the two versions name the property of {@code getURL()} differently,
     * it writes both {@code url} and {@code URL}. Like every JSON codec, it refuses to encode a value that it could not
     * read back whole, such as a subclass without type information.
     *
     * @throws IllegalArgumentException if the type, or that of a field, is sealed and has no type information such as {@code @JsonTypeInfo},
     *     or two subtypes with one name
     * @throws IllegalStateException without Jackson 3. The message shows the mapper for an application that has Jackson 2.
     */
    static <V> Codec<V> json(Class<V> type) {
        return JacksonCodec.of(requireNonNull(type, "type is null"));
    }

    /**
     * Returns a codec for JSON that uses the application's mapper, without changing it. A time keeps its offset, unless the mapper has a
     * time zone of its own.
     *
     * @param mapper an {@code ObjectMapper} of Jackson 2 or 3
     * @param type the class of the values, or a generic type such as {@code new TypeReference<List<Order>>() {}.getType()}
     * @throws IllegalArgumentException if the mapper is something else, or could not tell the subtypes of a sealed type apart. A mapper
     *     of Jackson 2 may still get settings, so there the codec's first use finds that out
     */
    static <V> Codec<V> json(Object mapper, Type type) {
        return JacksonCodec.of(requireNonNull(mapper, "mapper is null"), requireNonNull(type, "type is null"));
    }

    /**
     * One direction of a codec: a function that may throw checked exceptions.
     *
     * @param <A> what it takes
     * @param <B> what it returns
     */
    @FunctionalInterface
    interface Conversion<A, B> {
        /** Converts a value. */
        B apply(A from) throws Exception;
    }
}
