package dev.hearsay.agent.consul.filter;

import com.google.re2j.Pattern;
import dev.hearsay.agent.consul.http.ConsulJson;
import dev.hearsay.wire.QueryFilters;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;

/**
 * A path into an answer, such as {@code Service.Meta.version}, and the tests on what it finds. It is checked against the
 * answer's type, so a misspelt field is an error even while the answer is empty.
 */
final class Selector {
    private static final ClassValue<Map<String, AnnotatedMember>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, AnnotatedMember> computeValue(Class<?> type) {
            Map<String, AnnotatedMember> fields = new TreeMap<>();
            ClassIntrospector classes = ConsulJson.MAPPER.serializationConfig().classIntrospectorInstance();
            JavaType shape = ConsulJson.MAPPER.constructType(type);
            for (BeanPropertyDefinition field : classes.introspectForSerialization(
                            shape, classes.introspectClassAnnotations(shape))
                    .findProperties()) {
                field.getAccessor().fixAccess(true);
                fields.put(field.getName(), field.getAccessor());
            }
            return fields;
        }
    };

    /** The value of an absent map key. It is empty, and does not equal, contain or match anything. */
    private static final List<String> ABSENT = List.of();

    private final String name;
    private final List<UnaryOperator<Object>> steps = new ArrayList<>();
    private final JavaType type;

    Selector(Class<?> root, List<String> path) {
        name = String.join(".", path);
        JavaType reached = ConsulJson.MAPPER.constructType(root);
        for (String part : path) {
            reached = step(reached.isCollectionLikeType() ? reached.getContentType() : reached, part);
        }
        type = reached;
    }

    private JavaType step(JavaType from, String part) {
        if (from.isMapLikeType()) {
            steps.add(map -> Objects.<Object>requireNonNullElse(((Map<?, ?>) map).get(part), ABSENT));
            return from.getContentType();
        }
        Map<String, AnnotatedMember> fields = from.isRecordType() ? FIELDS.get(from.getRawClass()) : Map.of();
        AnnotatedMember field = fields.get(part);
        if (field == null) {
            throw new IllegalArgumentException("Selector \"" + name + "\" is not valid"
                    + (fields.isEmpty()
                            ? ""
                            : ": in place of " + part + " write one of " + String.join(", ", fields.keySet())));
        }
        steps.add(field::getValue);
        return field.getType();
    }

    /** Returns whether the test holds for what the path finds. Through a list, one element is enough. */
    Predicate<Object> any(Predicate<Object> test) {
        return root -> holds(root, 0, test);
    }

    private boolean holds(Object value, int step, Predicate<Object> test) {
        if (step == steps.size()) {
            return test.test(value);
        }
        return value instanceof List<?> list
                ? list.stream().anyMatch(element -> holds(element, step, test))
                : holds(steps.get(step).apply(value), step + 1, test);
    }

    Predicate<Object> equalTo(String text) {
        require(isText() || type.isPrimitive(), "==");
        return coerce(text)::equals;
    }

    Predicate<Object> containing(String text) {
        require(isText() || (type.isContainerType() && type.getContentType().hasRawClass(String.class)), "in");
        return value -> value instanceof String string
                ? string.contains(text)
                : elements(value).contains(text);
    }

    Predicate<Object> empty() {
        require(isText() || type.isContainerType(), "is empty");
        return value -> value instanceof String string
                ? string.isEmpty()
                : elements(value).isEmpty();
    }

    Predicate<Object> matching(String expression) {
        require(isText(), "matches");
        Pattern pattern = QueryFilters.pattern(expression);
        return value ->
                value instanceof String string && pattern.matcher(string).find();
    }

    private Object coerce(String text) {
        if (isText()) {
            return text;
        }
        if (type.hasRawClass(boolean.class) && text.matches("(?i)true|false|[tf01]")) {
            return text.matches("(?i)true|t|1");
        }
        if (type.hasRawClass(int.class) && text.matches("-?[0-9]{1,9}")) {
            return Integer.valueOf(text);
        }
        throw new IllegalArgumentException(
                "Failed to coerce value \"" + text + "\" for selector \"" + name + "\" to " + type.getRawClass());
    }

    private boolean isText() {
        return type.hasRawClass(String.class);
    }

    private void require(boolean fits, String operator) {
        if (!fits) {
            throw new IllegalArgumentException(
                    "Invalid match operator \"" + operator + "\" for selector \"" + name + "\"");
        }
    }

    private static Collection<?> elements(Object container) {
        return container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
    }
}
