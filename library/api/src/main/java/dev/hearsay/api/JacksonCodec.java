package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Makes JSON codecs. Jackson 2 and 3 have the same methods in different packages, so reflection serves both, and the library needs neither
 * to compile or to run.
 */
final class JacksonCodec {
    private static final String JACKSON_3 = "tools.jackson.databind.";
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";

    /** Setting a mapper up takes as long as hundreds of reads, and it caches what it learns about each class. */
    private static final AtomicReference<@Nullable Object> DEFAULT_MAPPER = new AtomicReference<>();

    private JacksonCodec() {}

    /** Returns the one mapper of all codecs that are given none. */
    static Object defaultMapper() {
        return requireNonNull(
                DEFAULT_MAPPER.updateAndGet(made -> made == null ? newMapper(Codec.class.getClassLoader()) : made));
    }

    /** Returns a codec that uses a mapper of either version. */
    static <V> Codec<V> of(Object mapper, Type type) {
        try {
            Class<?> mapperType = objectMapper(mapper.getClass());
            Method constructType = mapperType.getMethod("constructType", Type.class);
            Method write = mapperType.getMethod("writeValueAsBytes", Object.class);
            Method read = mapperType.getMethod("readValue", byte[].class, constructType.getReturnType());
            Object javaType = constructType.invoke(mapper, type);
            return Codec.of(new Writer<>(write, mapper), new Reader<>(read, mapper, javaType));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Jackson cannot map " + type.getTypeName(), e);
        }
    }

    // Records, so that the codecs of one mapper and type are equal, and share what a set has learnt of its elements.

    private record Writer<V>(Method write, Object mapper) implements Codec.Conversion<V, byte[]> {
        @Override
        public byte[] apply(V value) throws Exception {
            return (byte[]) call(write, mapper, value);
        }
    }

    private record Reader<V>(Method read, Object mapper, Object javaType) implements Codec.Conversion<byte[], V> {
        @Override
        @SuppressWarnings("unchecked") // The mapper reads the type that the caller names.
        public V apply(byte[] bytes) throws Exception {
            return (V) call(read, mapper, bytes, javaType);
        }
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

    private static Object call(Method method, Object mapper, Object... arguments) throws Exception {
        try {
            return method.invoke(mapper, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** Returns a new mapper of the latest Jackson that the loader has, set up so that both versions understand each other. */
    static Object newMapper(ClassLoader loader) {
        for (String jackson : List.of(JACKSON_3, JACKSON_2)) {
            Class<?> mapper;
            try {
                mapper = loader.loadClass(jackson + "json.JsonMapper");
            } catch (ClassNotFoundException absent) {
                continue;
            }
            try {
                Object builder = mapper.getMethod("builder").invoke(null);
                builder.getClass().getMethod("findAndAddModules").invoke(builder);
                // In a rolling upgrade, other members write more fields, or fewer.
                Class<?> reading = loader.loadClass(jackson + "DeserializationFeature");
                set(builder, reading, "FAIL_ON_UNKNOWN_PROPERTIES", false);
                set(builder, reading, "FAIL_ON_NULL_FOR_PRIMITIVES", false);
                set(builder, reading, "FAIL_ON_TRAILING_TOKENS", true);
                Class<?> writing = loader.loadClass(jackson + "SerializationFeature");
                set(builder, writing, "ORDER_MAP_ENTRIES_BY_KEYS", true);
                if (jackson.equals(JACKSON_2)) {
                    set(builder, writing, "WRITE_DATES_AS_TIMESTAMPS", false);
                    set(builder, writing, "WRITE_DURATIONS_AS_TIMESTAMPS", false);
                }
                return builder.getClass().getMethod("build").invoke(builder);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot set up " + mapper.getName() + ": pass a mapper to Codec.json", e);
            }
        }
        throw new IllegalStateException(
                "Codec.json needs Jackson: add tools.jackson.core:jackson-databind or"
                        + " com.fasterxml.jackson.core:jackson-databind, or use Codec.of with another library."
                        + " On the module path, add 'requires tools.jackson.databind' or 'requires com.fasterxml.jackson.databind'");
    }

    private static void set(Object builder, Class<?> features, String name, boolean on)
            throws ReflectiveOperationException {
        builder.getClass()
                .getMethod("configure", features, boolean.class)
                .invoke(builder, features.getField(name).get(null), on);
    }
}
