package dev.hearsay.api.internal;

import static java.util.stream.Collectors.toMap;

import dev.hearsay.api.Codec;
import java.time.Month;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.ConstructorDetector;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.deser.jdk.JDKFromStringDeserializer;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.ext.javatime.ser.MonthSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * The format of {@link Codec#json(Class)}. State files hold values that 0.10.0 wrote with the defaults of Jackson 2 or of Jackson 3. So
 * this format reads both, and writes what both read, wherever there is such a form. It must work with Jackson 3.1, which Spring Boot brings.
 */
public final class DefaultJson {
    /** The limit of Jackson 2. */
    private static final int MAX_DEPTH = 1000;

    private static final List<JacksonModule> FOUND = MapperBuilder.findModules();

    /** One for all codecs: setting a mapper up takes as long as hundreds of reads, and it caches what it learns about each class. */
    private static final JsonMapper MAPPER =
            mapper(FOUND.stream().filter(DefaultJson::onlyAddsTypes).toList());

    /** With the modules that 0.10.0 would have used, if those are more. */
    private static final @Nullable JsonMapper WITH_ALL_MODULES =
            FOUND.stream().allMatch(DefaultJson::onlyAddsTypes) ? null : mapper(FOUND);

    /** Whether each checked type is doubtful. A program may make its codec anew for each call. */
    private static final Map<Class<?>, Boolean> CHECKED = Collections.synchronizedMap(new WeakHashMap<>());

    private DefaultJson() {}

    /**
     * Returns a codec for the type. Call it only if Jackson 3 is there.
     *
     * @throws IllegalArgumentException if {@linkplain JsonTypes the type could not be read back}
     */
    public static <V> Codec<V> codec(Class<V> type) {
        try {
            Boolean doubtful = CHECKED.get(type);
            if (doubtful == null) {
                doubtful = JsonTypes.check(MAPPER, MAPPER.constructType(type)).isDoubtful();
                CHECKED.put(type, doubtful);
            }
            return Codec.of(new Writer(type, doubtful), new Reader<>(type));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Jackson cannot map " + type.getName(), e);
        }
    }

    private record Writer(Class<?> type, boolean doubtful) implements Codec.Conversion<Object, byte[]> {
        @Override
        public byte[] apply(Object value) throws Exception {
            byte[] json = MAPPER.writeValueAsBytes(value);
            return doubtful
                    ? ReadBack.checked(MAPPER, json, bytes -> MAPPER.writeValueAsBytes(MAPPER.readValue(bytes, type)))
                    : json;
        }
    }

    /** A record, so that the codecs of one type are equal, and share what a set has learnt of its elements. */
    private record Reader<V>(Class<V> type) implements Codec.Conversion<byte[], V> {
        @Override
        public V apply(byte[] bytes) {
            V value = MAPPER.readValue(bytes, type);
            if (WITH_ALL_MODULES != null && dependsOnModule(WITH_ALL_MODULES, bytes, value)) {
                throw new IllegalArgumentException("a Jackson module that Codec.json(Class) does not use reads another "
                        + type.getName() + " from these bytes: pass a mapper with that module to Codec.json");
            }
            return value;
        }

        private boolean dependsOnModule(JsonMapper all, byte[] bytes, V value) {
            byte[] own = MAPPER.writeValueAsBytes(value);
            return !Arrays.equals(own, bytes)
                    && !Arrays.equals(own, all.writeValueAsBytes(value))
                    && !Arrays.equals(own, MAPPER.writeValueAsBytes(all.readValue(bytes, type)));
        }
    }

    /** Any other module could change the format of Java's own types and of plain classes, and can arrive with any dependency. */
    private static boolean onlyAddsTypes(JacksonModule module) {
        return module.getClass().getName().matches("tools\\.jackson\\.(datatype|module\\.(kotlin|scala))\\..*");
    }

    private static JsonMapper mapper(List<JacksonModule> modules) {
        JsonFactory factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build())
                .build();
        // Jackson 3 would write March as 3, which Jackson 2 reads as April.
        var months = new MonthSerializer(new DateTimeFormatterBuilder()
                .appendText(
                        ChronoField.MONTH_OF_YEAR,
                        Stream.of(Month.values()).collect(toMap(month -> (long) month.getValue(), Month::name)))
                .toFormatter(Locale.ROOT));
        return JsonMapper.builder(factory)
                // In a rolling upgrade, other members write more fields, or fewer.
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                // A set finds a stored element by decoding and encoding it, so a time must keep its offset.
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                // The rest is as in Jackson 2.
                .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .disable(EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS, MapperFeature.USE_GETTERS_AS_SETTERS)
                // By name, because Jackson 3.1 always does this, and lacks the constant.
                .enable(Stream.of(MapperFeature.values())
                        .filter(feature -> feature.name().equals("EXTERNAL_TYPE_ID_ALWAYS_VISIBLE"))
                        .toArray(MapperFeature[]::new))
                .constructorDetector(ConstructorDetector.DEFAULT.withAllowImplicitWithDefaultConstructor(false))
                .accessorNaming(new JsonNames.Accessors())
                .annotationIntrospector(new JsonClasses.Introspector())
                .addModule(new SimpleModule("hearsay")
                        .addSerializer(Month.class, months)
                        .addDeserializer(Locale.class, new Locales())
                        .setSerializerModifier(new JsonNames.BothNames())
                        .setDeserializerModifier(new JsonClasses.Getters()))
                .addModule(SqlDates.module())
                .addModules(modules)
                .build();
    }

    /** Also reads Jackson 2's {@code zh_TW_#Hant}, whose script Jackson 3 would take for a variant. */
    private static final class Locales extends StdScalarDeserializer<Locale> {
        Locales() {
            super(Locale.class);
        }

        @Override
        public Locale deserialize(JsonParser parser, DeserializationContext context) {
            String text = parser.getValueAsString("");
            if (!text.contains("#")) {
                return (Locale)
                        JDKFromStringDeserializer.findDeserializer(Locale.class).deserialize(parser, context);
            }
            String scriptSecond = text.replaceFirst("^([a-z]*)(.*)#([A-Z][a-z]{3})?", "$1_$3$2");
            Locale locale = Locale.forLanguageTag(scriptSecond.replaceAll("_+", "-"));
            if (!locale.toString().equals(text)) {
                throw context.weirdStringException(text, Locale.class, "it has no language tag");
            }
            return locale;
        }
    }
}
