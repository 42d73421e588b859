package dev.hearsay.api.internal;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Codec;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * JSON of one type from an application's mapper, which stays as it is: what differs is set on a reader and a writer. It uses reflection,
 * because Jackson 2 and 3 have the same methods in different packages. Thread-safe.
 */
public final class MapperJson {
    private static final String JACKSON_3 = "tools.jackson.databind.";
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";

    private final Object mapper;
    private final Class<?> mapperType;
    private final Type type;
    private final List<String> ignoredChecks;
    private volatile @Nullable Calls calls;

    private record Calls(Object reader, Method read, Object writer, Method write, boolean doubtful) {
        byte[] encode(Object value) throws Exception {
            return (byte[]) invoke(write, writer, value);
        }

        Object decode(byte[] bytes) throws Exception {
            return invoke(read, reader, bytes);
        }
    }

    /**
     * Does not use the mapper yet.
     *
     * @param ignoredChecks the names of constants of {@code DeserializationFeature} that the reader turns off
     * @throws IllegalArgumentException unless the mapper is an {@code ObjectMapper} of Jackson 2 or 3
     */
    public MapperJson(Object mapper, Type type, List<String> ignoredChecks) {
        this.mapper = mapper;
        this.mapperType = objectMapper(mapper.getClass());
        this.type = type;
        this.ignoredChecks = List.copyOf(ignoredChecks);
    }

    private static Class<?> objectMapper(Class<?> mapper) {
        for (Class<?> type = mapper; type != null; type = type.getSuperclass()) {
            if (List.of(JACKSON_3 + "ObjectMapper", JACKSON_2 + "ObjectMapper").contains(type.getName())) {
                return type;
            }
        }
        throw new IllegalArgumentException(
                "mapper is a " + mapper.getName() + ": must be an ObjectMapper of Jackson 2 or 3");
    }

    /**
     * Returns the codec. The codecs of one mapper and type are equal, so they share what a set has learnt of its elements.
     *
     * @param configured whether the mapper has its final settings. One of Jackson 2 can get more until its first use
     * @throws IllegalArgumentException if the mapper has its final settings, and {@linkplain JsonTypes could not read the type}
     */
    public <V> Codec<V> codec(boolean configured) {
        if (configured || isJackson3()) {
            calls();
        }
        return Codec.of(new Writer<>(this), new Reader<>(this));
    }

    private record Writer<V>(MapperJson json) implements Codec.Conversion<V, byte[]> {
        @Override
        public byte[] apply(V value) throws Exception {
            Calls calls = json.calls();
            byte[] bytes = calls.encode(value);
            return calls.doubtful
                    ? ReadBack.checked(json.mapper, bytes, written -> calls.encode(calls.decode(written)))
                    : bytes;
        }
    }

    private record Reader<V>(MapperJson json) implements Codec.Conversion<byte[], V> {
        @Override
        @SuppressWarnings("unchecked") // The mapper reads the type that the caller names.
        public V apply(byte[] bytes) throws Exception {
            return (V) json.calls().decode(bytes);
        }
    }

    private Calls calls() {
        Calls known = calls;
        if (known == null) {
            try {
                Object javaType =
                        mapperType.getMethod("constructType", Type.class).invoke(mapper, type);
                JsonTypes types = JsonTypes.check(mapper, javaType);
                // The class of a List<Event> does not show that its elements need their type's name.
                Object writer = types.hasTaggedArgument(javaType)
                        ? call(mapper, "writerFor", javaType)
                        : call(mapper, "writer");
                Object reader = reader(javaType);
                known = new Calls(
                        reader,
                        reader.getClass().getMethod("readValue", byte[].class),
                        writer,
                        writer.getClass().getMethod("writeValueAsBytes", Object.class),
                        types.isDoubtful());
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("Jackson cannot map " + type.getTypeName(), e);
            }
            calls = known;
        }
        return known;
    }

    private Object reader(Object javaType) throws ReflectiveOperationException {
        Object reader = call(mapper, "readerFor", javaType);
        for (String check : ignoredChecks) {
            reader = without(reader, "DeserializationFeature", check);
        }
        // Jackson would move each time to UTC, and so to another date. A zone that the application has set is its
        // choice.
        return (boolean) call(call(reader, "getConfig"), "hasExplicitTimeZone")
                ? reader
                : without(
                        reader,
                        isJackson3() ? "cfg.DateTimeFeature" : "DeserializationFeature",
                        "ADJUST_DATES_TO_CONTEXT_TIME_ZONE");
    }

    private Object without(Object reader, String features, String name) throws ReflectiveOperationException {
        Class<?> all = Class.forName(mapperType.getPackageName() + "." + features, true, mapperType.getClassLoader());
        return call(reader, "without", all.getField(name).get(null));
    }

    private boolean isJackson3() {
        return mapperType.getName().startsWith(JACKSON_3);
    }

    /** Calls the public method that takes these arguments, and always has a result. */
    static Object call(Object target, String name, @Nullable Object... arguments) throws ReflectiveOperationException {
        return requireNonNull(find(target, name, arguments), name);
    }

    /** Calls the public method that takes these arguments. */
    static @Nullable Object find(Object target, String name, @Nullable Object... arguments)
            throws ReflectiveOperationException {
        for (Method method : target.getClass().getMethods()) {
            if (method.getName().equals(name)
                    && method.getParameterCount() == arguments.length
                    && IntStream.range(0, arguments.length)
                            .allMatch(i ->
                                    arguments[i] == null || method.getParameterTypes()[i].isInstance(arguments[i]))) {
                return method.invoke(target, arguments);
            }
        }
        throw new NoSuchMethodException(target.getClass().getName() + "." + name);
    }

    private static Object invoke(Method method, Object target, Object argument) throws Exception {
        try {
            return method.invoke(target, argument);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MapperJson that
                && mapper.equals(that.mapper)
                && type.equals(that.type)
                && ignoredChecks.equals(that.ignoredChecks);
    }

    @Override
    public int hashCode() {
        return Objects.hash(mapper, type, ignoredChecks);
    }
}
