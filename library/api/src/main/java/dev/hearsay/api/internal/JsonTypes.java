package dev.hearsay.api.internal;

import static dev.hearsay.api.internal.MapperJson.call;
import static dev.hearsay.api.internal.MapperJson.find;
import static java.util.Objects.requireNonNullElse;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a sealed type whose JSON would not say which subtype it is. {@code Bid(5)} and {@code Refund(5)} would both be stored as
 * <code>{"cents":5}</code>, which nothing can read back. Also finds out whether a type is <i>doubtful</i>: only its
 * values show whether they come back, so each needs a {@link ReadBack}.
 *
 * <p>It follows the deserializers that a mapper of Jackson 2 or 3 makes. So it accepts whatever lets that mapper read the type: an annotation
 * on the type or the field, a mix-in, a factory method or a deserializer of the application. A type is <i>tagged</i> if its JSON has the
 * subtype's name.
 */
final class JsonTypes {
    private static final Set<Class<?>> EXACT_KEYS = Set.of(String.class, Integer.class, Long.class, UUID.class);

    /** A {@code DeserializationContext}. */
    private final Object context;

    /** Has {@code findTypeDeserializer}, which Jackson 3 has moved from the configuration to the context. */
    private final Object tags;

    /** Has {@code findTypeSerializer}. */
    private final Object writers;

    private final Set<List<Object>> visited = new HashSet<>();
    private boolean doubtful;

    private JsonTypes(Object mapper) throws ReflectiveOperationException {
        Object config = call(call(mapper, "reader"), "getConfig");
        if (config.getClass().getName().startsWith("tools.")) {
            context = call(mapper, "_deserializationContext");
            tags = context;
            writers = call(mapper, "_serializationContext");
        } else {
            context = call(call(mapper, "getDeserializationContext"), "createDummyInstance", config);
            tags = config;
            writers = call(mapper, "getSerializerProviderInstance");
        }
    }

    /**
     * Checks a {@code JavaType}, and the types of its fields, elements and subtypes.
     *
     * @throws IllegalArgumentException if one of them is sealed, and the mapper could not tell its subtypes apart
     */
    static JsonTypes check(Object mapper, Object type) throws ReflectiveOperationException {
        JsonTypes types = new JsonTypes(mapper);
        try {
            types.visit(type, null, false, "");
        } catch (InvocationTargetException unreadableForAnotherReason) {
            types.doubtful = true;
        }
        return types;
    }

    boolean isDoubtful() {
        return doubtful;
    }

    /** Returns whether a type such as {@code List<Event>} has a tagged argument, at any depth. */
    boolean hasTaggedArgument(Object type) throws ReflectiveOperationException {
        for (Object argument : (List<?>) call(call(type, "getBindings"), "getTypeParameters")) {
            if (isTagged(argument) || hasTaggedArgument(argument)) {
                return true;
            }
        }
        return false;
    }

    private boolean isTagged(Object type) throws ReflectiveOperationException {
        return find(type, "getTypeHandler") != null || find(tags, "findTypeDeserializer", type) != null;
    }

    /**
     * @param chosen the deserializer that a field or container has for the type; null for the mapper's own
     * @param inherited whether a supertype is tagged
     * @param place names the field, for the message
     */
    private void visit(Object type, @Nullable Object chosen, boolean inherited, String place)
            throws ReflectiveOperationException {
        if (!visited.add(List.of(type, inherited, place)) || find(type, "getValueHandler") != null) {
            return;
        }
        Object reader = chosen != null ? chosen : call(context, "findNonContextualValueDeserializer", type);
        if (is(reader, "ContainerDeserializerBase")) {
            // The type of a Map.Entry has no content type, but its deserializer has.
            Object content = requireNonNullElse(find(type, "getContentType"), call(reader, "getContentType"));
            Object key = find(type, "getKeyType");
            doubtful |= raw(type) == Map.Entry.class;
            doubtful |= key != null
                    ? !EXACT_KEYS.contains(raw(key)) && !raw(key).isEnum()
                    : Set.class.isAssignableFrom(raw(type)) && raw(content) == ZonedDateTime.class;
            visit(content, find(reader, "getContentDeserializer"), false, place);
        } else if (is(reader, "ReferenceTypeDeserializer")) {
            visit(call(type, "getContentType"), null, false, place);
        } else if (is(reader, "AbstractDeserializer")) {
            visitSubtypes((Class<?>) call(reader, "handledType"), inherited || isTagged(type), place);
        } else if (is(reader, "BeanDeserializerBase")) {
            Class<?> bean = (Class<?>) call(reader, "handledType");
            // An abstract one has a factory method, which chooses the subtype.
            if (Modifier.isAbstract(bean.getModifiers())) {
                doubtful |= !inherited && !isTagged(type);
            } else {
                visitSubtypes(bean, inherited || isTagged(type), place);
            }
            for (var fields = (Iterator<?>) call(reader, "properties"); fields.hasNext(); ) {
                Object field = fields.next();
                String name = ", in the field '" + call(field, "getName") + "' of " + bean.getName() + ",";
                if (!(boolean) call(field, "isIgnorable")) {
                    visit(call(field, "getType"), find(field, "getValueDeserializer"), false, name);
                }
            }
        }
    }

    private void visitSubtypes(Class<?> type, boolean tagged, String place) throws ReflectiveOperationException {
        if (!type.isSealed()) {
            doubtful |= !tagged && !Modifier.isFinal(type.getModifiers());
            return;
        }
        if (!tagged) {
            throw new IllegalArgumentException("the sealed type " + type.getName() + place
                    + " could not be read back, because its JSON does not name the subtype. Annotate it with"
                    + " @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME), and for Jackson 2 also with @JsonSubTypes");
        }
        Object writer = find(writers, "findTypeSerializer", call(context, "constructType", type));
        Object names = writer == null ? null : find(writer, "getTypeIdResolver");
        if (names == null) {
            doubtful = true;
        } else if (String.valueOf(find(names, "getMechanism")).endsWith("NAME")) {
            checkNames(type, names, new HashMap<>());
        }
        for (Class<?> subtype : type.getPermittedSubclasses()) {
            visit(call(context, "constructType", subtype), null, true, place);
        }
    }

    /** Refuses two subtypes with one tag, such as {@code Order.Created} and {@code Invoice.Created}. */
    private void checkNames(Class<?> type, Object names, Map<Object, Class<?>> named)
            throws ReflectiveOperationException {
        if (!Modifier.isAbstract(type.getModifiers())) {
            Object name = tags.equals(context)
                    ? call(names, "idFromValueAndType", writers, null, type)
                    : call(names, "idFromValueAndType", null, type);
            Class<?> other = named.putIfAbsent(name, type);
            if (other != null && other != type) {
                throw new IllegalArgumentException(other.getName() + " and " + type.getName() + " are both '" + name
                        + "' in JSON, so one would come back as the other. Give one another name with @JsonTypeName");
            }
        }
        if (type.isSealed() && !type.isEnum()) {
            for (Class<?> subtype : type.getPermittedSubclasses()) {
                checkNames(subtype, names, named);
            }
        }
    }

    private static Class<?> raw(Object type) throws ReflectiveOperationException {
        return (Class<?>) call(type, "getRawClass");
    }

    private static boolean is(Object deserializer, String jacksonsClass) {
        for (Class<?> type = deserializer.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getSimpleName().equals(jacksonsClass)) {
                return true;
            }
        }
        return false;
    }
}
