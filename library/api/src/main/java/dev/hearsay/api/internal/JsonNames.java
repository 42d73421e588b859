package dev.hearsay.api.internal;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * The names of properties in the {@link DefaultJson default format}. For {@code getURL()}, Jackson 2 writes {@code url} and Jackson 3
 * writes {@code URL}, and each skips the other's name as an unknown field. Jackson 3 has no setting for that.
 */
@SuppressWarnings("serial") // The mapper is never serialized.
final class JsonNames {
    private static final Pattern ACCESSOR = Pattern.compile("(?:get|is|set|with)(\\p{Lu}{2}.*)");
    private static final Pattern LEADING_CAPITALS = Pattern.compile("^\\p{Lu}+");

    private JsonNames() {}

    /** Returns the names that Jackson 2 and 3 derive from an accessor's name, in this order, or nothing if they agree. */
    static List<String> of(String accessor) {
        Matcher matcher = ACCESSOR.matcher(accessor);
        return matcher.matches() ? List.of(inJackson2(matcher.group(1)), matcher.group(1)) : List.of();
    }

    private static String inJackson2(String suffix) {
        return LEADING_CAPITALS.matcher(suffix).replaceFirst(run -> run.group().toLowerCase(Locale.ROOT));
    }

    /** Names an accessor so that it belongs to its field: {@code getID} to {@code id}, and {@code getETag} or {@code geteTag} to {@code eTag}. */
    static final class Accessors extends DefaultAccessorNamingStrategy.Provider {
        @Override
        public AccessorNamingStrategy forPOJO(MapperConfig<?> config, AnnotatedClass type) {
            return new DefaultAccessorNamingStrategy(config, type, "set", "get", "is", _baseNameValidator) {
                @Override
                protected @Nullable String stdManglePropertyName(String accessor, int prefix) {
                    String name = inJackson2(accessor.substring(prefix));
                    String inJackson3 = super.stdManglePropertyName(accessor, prefix);
                    for (AnnotatedField field : type.fields()) {
                        if (field.getName().equalsIgnoreCase(name)) {
                            return field.getName().equals(name) ? name : inJackson3;
                        }
                    }
                    // Without a field, a method such as issueRefund() is no getter.
                    return inJackson3 == null ? null : name;
                }
            };
        }
    }

    /** Writes such a property under both names. Only members of 0.10.0 need the second. */
    static final class BothNames extends ValueSerializerModifier {
        @Override
        public List<BeanPropertyWriter> orderProperties(
                SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
            JsonClasses.check(bean);
            if (bean.isRecordType() || bean.findExpectedFormat(null).getShape() == JsonFormat.Shape.ARRAY) {
                return properties;
            }
            var ignored = JsonIgnoreProperties.Value.empty()
                    .withOverrides(config.getDefaultPropertyIgnorals(bean.getBeanClass(), bean.getClassInfo()))
                    .findIgnoredForSerialization();
            List<BeanPropertyWriter> written = new ArrayList<>();
            for (BeanPropertyWriter property : properties) {
                List<String> names = of(property.getMember().getName());
                if (names.isEmpty() || property.isUnwrapping() || isNamedExplicitly(bean, property)) {
                    written.add(property);
                } else if (names.stream().noneMatch(ignored::contains)) {
                    written.add(property);
                    written.add(renamed(property, names.get(property.getName().equals(names.getFirst()) ? 1 : 0)));
                }
            }
            return written;
        }

        private static boolean isNamedExplicitly(BeanDescription.Supplier bean, BeanPropertyWriter property) {
            return bean.get().findProperties().stream()
                    .anyMatch(each -> each.isExplicitlyNamed() && each.getName().equals(property.getName()));
        }

        private static BeanPropertyWriter renamed(BeanPropertyWriter property, String name) {
            return new BeanPropertyWriter(property, PropertyName.construct(name)) {};
        }
    }
}
