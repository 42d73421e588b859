package dev.hearsay.api;

import dev.hearsay.api.internal.DefaultJson;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;

/**
 * Makes JSON codecs. This class loads without Jackson. It calls an application's mapper by reflection, because Jackson 2 and 3 have the
 * same methods in different packages.
 */
final class JacksonCodec {
    private static final String JACKSON_3 = "tools.jackson.databind.";
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";

    private static final String NO_JACKSON_3 = """
            Codec.json(Class) needs Jackson 3, which reads some values of Jackson 2 differently. If this application has \
            used the codec with Jackson 2, pass this mapper to Codec.json(mapper, type). It reads and writes what Hearsay 0.10.0 did:

                var mapper = com.fasterxml.jackson.databind.json.JsonMapper.builder()
                        .findAndAddModules()
                        .disable(com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .enable(com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .enable(com.fasterxml.jackson.databind.SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                        .disable(com.fasterxml.jackson.databind.SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                        .disable(com.fasterxml.jackson.databind.SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                        .build();

            Otherwise add tools.jackson.core:jackson-databind, and on the module path 'requires tools.jackson.databind'.""";

    private JacksonCodec() {}

    /** Returns a codec that uses the {@link DefaultJson default format}. */
    static <V> Codec<V> of(Class<V> type) {
        try {
            Class.forName(JACKSON_3 + "ObjectMapper");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(NO_JACKSON_3, e);
        }
        return DefaultJson.codec(type);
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
}
