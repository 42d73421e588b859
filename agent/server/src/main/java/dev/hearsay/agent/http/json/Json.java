package dev.hearsay.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hearsay.agent.lean.JsonErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MutableCoercionConfig;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.NamingStrategyImpls;

/**
 * Records to JSON and back. Names are written with underscores. Reading is strict: it refuses unknown fields,
 * duplicates, and a number in place of a text, with a {@link Problem} that says where.
 */
public final class Json {
    /** Matches the part of Jackson's messages that repeats the position, in words that mean nothing to a client. */
    private static final Pattern SOURCE = Pattern.compile("(?s) \\(start marker at .*| at \\[Source.*");

    private static final JsonMapper MAPPER = mapper();

    private Json() {}

    /** Clients rely on the defaults of Jackson 2: fields in the order of their record, and no unknown ones. */
    private static JsonMapper mapper() {
        return JsonMapper.builderWithJackson2Defaults()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .changeDefaultPropertyInclusion(
                        _ -> JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .withCoercionConfigDefaults(config -> {
                    for (CoercionInputShape shape : CoercionInputShape.values()) {
                        if (shape != CoercionInputShape.Integer) {
                            config.setCoercion(shape, CoercionAction.Fail);
                        }
                    }
                })
                .withCoercionConfig(LogicalType.Textual, Json::noScalars)
                .withCoercionConfig(LogicalType.Boolean, Json::noScalars)
                .build();
    }

    private static void noScalars(MutableCoercionConfig config) {
        config.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail);
        config.setCoercion(CoercionInputShape.Float, CoercionAction.Fail);
        config.setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail);
    }

    /** Returns a record's component as JSON names it. */
    public static String name(String component) {
        return NamingStrategyImpls.SNAKE_CASE.translate(component);
    }

    public static byte[] bytes(Object value) {
        return MAPPER.writeValueAsBytes(value);
    }

    /** Writes a value as it is rendered, and leaves the stream open. */
    public static void write(Object value, OutputStream out) throws IOException {
        try {
            MAPPER.writer()
                    .withoutFeatures(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                    .writeValue(out, value);
        } catch (JacksonException e) {
            throw e.getCause() instanceof IOException stream ? stream : new IOException(e);
        }
    }

    public static JsonNode tree(Record value) {
        return MAPPER.valueToTree(value);
    }

    public static String text(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /**
     * Reads a body.
     *
     * @throws Problem 400, naming line, column and field
     */
    public static <T extends Record> T read(byte[] body, Class<T> type) throws Problem {
        T value;
        try (JsonParser parser = MAPPER.createParser(body)) {
            value = bind(parser, type);
        } catch (MismatchedInputException e) {
            String field = path(e);
            String rule = "must be " + form(e.getTargetType());
            throw new Problem(
                    400,
                    field.isEmpty() ? "malformed_json" : "invalid_field",
                    JsonErrors.place(e.getLocation()) + (field.isEmpty() ? "the body" : field) + " " + rule,
                    field.isEmpty() ? null : field);
        } catch (JacksonException e) {
            throw malformed(e);
        }
        if (value == null) {
            throw new Problem(400, "malformed_json", "the body must be an object, not null");
        }
        requireAll(value);
        return value;
    }

    private static <T> T bind(JsonParser parser, Class<T> type) throws Problem {
        try {
            return MAPPER.readValue(parser, type);
        } catch (UnrecognizedPropertyException e) {
            String known = Stream.of(e.getReferringClass().getRecordComponents())
                    .map(c -> name(c.getName()))
                    .collect(Collectors.joining(", "));
            // The exception has no place: Jackson looks at unknown fields only after the end of their object.
            throw new Problem(
                    400,
                    "unknown_field",
                    JsonErrors.place(parser.currentLocation()) + "there is no field '" + e.getPropertyName()
                            + "', only " + known,
                    path(e));
        }
    }

    private static Problem malformed(JacksonException e) {
        String field = path(e);
        if (field.isEmpty() && e.processor() instanceof JsonParser parser) {
            field = parser.streamReadContext().pathAsPointer().toString().replaceFirst("^/", "");
        }
        return new Problem(
                400,
                "malformed_json",
                JsonErrors.place(e.getLocation())
                        + SOURCE.matcher(JsonErrors.cause(e))
                                .replaceFirst("")
                                .lines()
                                .findFirst()
                                .orElse("not JSON"),
                field.isEmpty() ? null : field);
    }

    /** Checks that all required fields are present, and that no list or map holds a null. */
    private static void requireAll(Record value) throws Problem {
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            String name = name(component.getName());
            Object part = get(component, value);
            Field doc = component.getAnnotation(Field.class);
            if (part == null && (doc == null || !doc.optional())) {
                throw new Problem(400, "missing_field", name + ": is missing", name);
            }
            Collection<?> parts = part instanceof Map<?, ?> map
                    ? map.values()
                    : part instanceof Collection<?> list ? list : List.of();
            for (Object each : parts) {
                if (each == null) {
                    throw Problem.invalid(name, "must not hold null");
                }
            }
        }
    }

    private static @Nullable Object get(RecordComponent component, Record value) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(value);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(component.toString(), e);
        }
    }

    private static String path(JacksonException e) {
        return e.getPath().stream()
                .map(step ->
                        step.getPropertyName() == null ? Integer.toString(step.getIndex()) : step.getPropertyName())
                .collect(Collectors.joining("/"));
    }

    private static String form(@Nullable Class<?> type) {
        if (type == String.class) {
            return "a text";
        }
        if (type == boolean.class || type == Boolean.class) {
            return "true or false";
        }
        if (type != null && (type.isPrimitive() || Number.class.isAssignableFrom(type))) {
            return "a whole number";
        }
        return type != null && Collection.class.isAssignableFrom(type) ? "a list" : "an object";
    }
}
