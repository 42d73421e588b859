package dev.hearsay.api.internal;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.lang.reflect.Parameter;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.introspect.VisibilityChecker;
import tools.jackson.databind.util.ClassUtil;

/** What the {@link DefaultJson default format} decides for each class, where no setting reads the values of both Jackson 2 and 3. */
@SuppressWarnings("serial") // The mapper is never serialized.
final class JsonClasses {
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";

    private JsonClasses() {}

    /** Refuses a class whose stored values would be read as other values. */
    static void check(BeanDescription.Supplier bean) {
        AnnotatedClass type = bean.getClassInfo();
        if (type.getName().startsWith(JACKSON_2)) {
            throw refusal(type, "is a class of Jackson 2");
        }
        if (bean.findExpectedFormat(null).getShape() == JsonFormat.Shape.ARRAY
                && !bean.isRecordType()
                && !type.hasAnnotation(JsonPropertyOrder.class)) {
            throw refusal(type, "is an array without @JsonPropertyOrder, which Jackson 2 and 3 order differently");
        }
        checkAnnotations(type, type);
        for (BeanPropertyDefinition property : bean.get().findProperties()) {
            Annotated member = property.getPrimaryMember();
            if (member != null) {
                checkAnnotations(type, member);
            }
        }
    }

    private static void checkAnnotations(AnnotatedClass type, Annotated part) {
        List<String> names =
                part.annotations().map(each -> each.annotationType().getName()).toList();
        for (String name : names) {
            if (name.startsWith(JACKSON_2) && !names.contains(name.replace("com.fasterxml.", "tools."))) {
                throw refusal(type, "has @" + name + ", which Jackson 3 ignores");
            }
        }
        JsonFormat format = part.getAnnotation(JsonFormat.class);
        if (part.getRawType() == Month.class && format != null && format.shape().isNumeric()) {
            throw refusal(type, "has a Month as a number, which Jackson 2 counts from 0 and Jackson 3 from 1");
        }
    }

    private static IllegalArgumentException refusal(AnnotatedClass type, String reason) {
        return new IllegalArgumentException(type.getName() + " " + reason + ": pass a mapper to Codec.json");
    }

    /** Adds the names that either Jackson has written as aliases, and finds the constructors that Jackson 2 finds. */
    static final class Introspector extends JacksonAnnotationIntrospector {
        @Override
        public void findEnumAliases(
                MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
            super.findEnumAliases(config, type, constants, aliases);
            for (int i = 0; i < constants.length; i++) {
                aliases[i] = Stream.concat(
                                Stream.ofNullable(aliases[i]).flatMap(Stream::of),
                                Stream.ofNullable(constants[i].toString()))
                        .toArray(String[]::new);
            }
        }

        /** A getter gets none, because it would fill its list once for each name. */
        @Override
        public List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated member) {
            List<String> names = switch (member) {
                case AnnotatedMethod setter when setter.getParameterCount() == 1 -> JsonNames.of(setter.getName());
                case AnnotatedField field ->
                    Stream.of(field.getDeclaringClass().getMethods())
                            .flatMap(method -> JsonNames.of(method.getName()).stream())
                            .filter(field.getName()::equalsIgnoreCase)
                            .toList();
                default -> List.of();
            };
            var aliases =
                    new ArrayList<>(Objects.requireNonNullElse(super.findPropertyAliases(config, member), List.of()));
            names.forEach(name -> aliases.add(PropertyName.construct(name)));
            return aliases;
        }

        /** A second visible constructor would keep Jackson 3 from choosing the public one. */
        @Override
        public VisibilityChecker findAutoDetectVisibility(
                MapperConfig<?> config, AnnotatedClass type, VisibilityChecker checker) {
            boolean noPublicConstructor = type.getRawType().getConstructors().length == 0;
            return super.findAutoDetectVisibility(
                    config,
                    type,
                    noPublicConstructor && !ClassUtil.isJDKClass(type.getRawType())
                            ? checker.withCreatorVisibility(Visibility.ANY)
                                    .withScalarConstructorVisibility(Visibility.ANY)
                            : checker);
        }
    }

    /**
     * Fills a collection through its getter, as Jackson 2 does, but only if the class has a field that no other property sets. Otherwise the
     * collection is derived, and filling it would fail or add each element twice.
     */
    static final class Getters extends ValueDeserializerModifier {
        @Override
        public List<BeanPropertyDefinition> updateProperties(
                DeserializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyDefinition> properties) {
            check(bean);
            AnnotatedClass type = bean.getClassInfo();
            List<AnnotatedField> unset = StreamSupport.stream(type.fields().spliterator(), false)
                    .filter(field -> !field.isTransient()
                            && !bean.get().getIgnoredPropertyNames().contains(field.getName()))
                    .filter(field -> properties.stream()
                            .noneMatch(each -> each.getInternalName().equals(field.getName())))
                    .toList();
            boolean mayHoldCollection = unset.stream()
                    .anyMatch(field -> field.getType().isContainerType() || !ClassUtil.isJDKClass(field.getRawType()));
            List<BeanPropertyDefinition> read = new ArrayList<>();
            for (BeanPropertyDefinition property : properties) {
                boolean settable = property.getMutator() != null;
                if (!settable && !unset.isEmpty() && isParameter(type, property.getName())) {
                    throw refusal(
                            type, "takes '" + property.getName() + "' only in a constructor that lacks @JsonCreator");
                }
                if (settable || mayHoldCollection || property.getMetadata().getMergeInfo() != null) {
                    read.add(property);
                }
            }
            return read;
        }

        private static boolean isParameter(AnnotatedClass type, String name) {
            return Stream.of(type.getRawType().getConstructors())
                    .flatMap(constructor -> Stream.of(constructor.getParameters()))
                    .map(Parameter::getName)
                    .anyMatch(name::equals);
        }
    }
}
