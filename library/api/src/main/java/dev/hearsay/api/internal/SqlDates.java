package dev.hearsay.api.internal;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.sql.Date;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Keeps a {@code java.sql.Date} a day, as Jackson 2 does. Jackson 3 writes the instant of the local midnight, which is another day
 * in a zone further west. A runtime may lack {@code java.sql}, so this class knows the type by its name.
 */
final class SqlDates {
    private static final String TYPE = "java.sql.Date";

    private SqlDates() {}

    @SuppressWarnings("serial") // The mapper is never serialized.
    static JacksonModule module() {
        return new SimpleModule("hearsay-sql-dates")
                .setSerializerModifier(new ValueSerializerModifier() {
                    @Override
                    public ValueSerializer<?> modifySerializer(
                            SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> usual) {
                        return bean.getBeanClass().getName().equals(TYPE) ? new Writer(usual) : usual;
                    }
                })
                .setDeserializerModifier(new ValueDeserializerModifier() {
                    @Override
                    public ValueDeserializer<?> modifyDeserializer(
                            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> usual) {
                        return bean.getBeanClass().getName().equals(TYPE) ? new Reader(usual) : usual;
                    }
                });
    }

    /** Writes the day, unless the property has a format of its own. */
    private static final class Writer extends ValueSerializer<Object> {
        private final ValueSerializer<?> formatted;

        Writer(ValueSerializer<?> formatted) {
            this.formatted = formatted;
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
            return property == null || property.getAnnotation(JsonFormat.class) == null
                    ? this
                    : formatted.createContextual(context, property);
        }

        @Override
        public void serialize(Object date, JsonGenerator json, SerializationContext context) {
            json.writeString(date.toString());
        }
    }

    /** Reads a day as the local midnight, and leaves other forms to Jackson. */
    private static final class Reader extends DelegatingDeserializer {
        Reader(ValueDeserializer<?> others) {
            super(others);
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            return property == null || property.getAnnotation(JsonFormat.class) == null
                    ? this
                    : _delegatee.createContextual(context, property);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> others) {
            return new Reader(others);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            String text = json.getValueAsString("");
            return text.matches("\\d{4}-\\d\\d-\\d\\d") ? Date.valueOf(text) : super.deserialize(json, context);
        }
    }
}
