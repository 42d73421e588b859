package dev.hearsay.api;

import dev.hearsay.api.internal.DefaultJson;
import dev.hearsay.api.internal.MapperJson;
import java.lang.reflect.Type;
import java.util.List;

/** Makes JSON codecs. This class loads without Jackson. */
final class JacksonCodec {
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
            Class.forName("tools.jackson.databind.ObjectMapper");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(NO_JACKSON_3, e);
        }
        return DefaultJson.codec(type);
    }

    /** Returns a codec that uses a mapper of either version. */
    static <V> Codec<V> of(Object mapper, Type type) {
        return new MapperJson(mapper, type, List.of()).codec(false);
    }
}
