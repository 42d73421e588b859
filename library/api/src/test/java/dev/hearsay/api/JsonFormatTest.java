package dev.hearsay.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import kotlin.Pair;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** The format of {@code Codec.json(Class)}, and what it shares with the two formats of 0.10.0. */
class JsonFormatTest {
    /** The mapper of the upgrade step. That also adds all modules, which would be {@link StrayModule} here. */
    private static final JsonMapper JACKSON_3 = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    /** With Jackson 2, 0.10.0 could not read its own bytes of these. */
    private static final Set<String> LOST_BY_JACKSON_2 = Set.of("DerivedList", "TwoGetters");

    /** With Jackson 3, 0.10.0 could not read its own bytes of these. */
    private static final Set<String> LOST_BY_JACKSON_3 = Set.of(
            "FinalList",
            "OnlyGetters",
            "FinalField",
            "AcronymWithoutSetter",
            "SecondCapitalWithoutSetter",
            "SmallLetter",
            "Created",
            "HiddenConstructor",
            "Wrapper",
            "TwoConstructors");

    /** Of those, Jackson 3 has written these without their fields, or under a name that nothing sets. */
    private static final Set<String> STAYS_LOST = Set.of("SmallLetter", "OnlyGetters", "Created");

    private static Object mapperOfTheMessage;

    /** A value, and the JSON that 0.10.0 has written for it with each Jackson. */
    record Sample(String name, Object value, String jackson2, String jackson3) {
        Codec<Object> codec() {
            return Codec.json(JsonSamples.typeOf(value));
        }

        Codec<Object> codec(Object mapper) {
            return Codec.json(mapper, value.getClass());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Sample> samples() throws IOException {
        List<String> jackson2 = lines("json-0.10.0/jackson2.txt");
        List<String> jackson3 = lines("json-0.10.0/jackson3.txt");
        return JsonSamples.all().stream().map(value -> {
            String name = value.getClass().getSimpleName();
            return new Sample(name, value, json(jackson2, name), json(jackson3, name));
        });
    }

    @BeforeAll
    static void compileTheMapperOfTheMessage(@TempDir Path folder) throws Exception {
        String message = refusalWithout("tools/jackson");
        String code = message.substring(message.indexOf("var mapper"), message.indexOf(';') + 1);
        Path source = Files.writeString(
                folder.resolve("Shown.java"),
                "public class Shown { public static Object mapper() { " + code + " return mapper; } }");
        String classPath = System.getProperty("java.class.path");
        assertEquals(
                0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", classPath, source.toString()));
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, Codec.class.getClassLoader())) {
            mapperOfTheMessage = loader.loadClass("Shown").getMethod("mapper").invoke(null);
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void valuesOfEitherJacksonAreRead(Sample sample) {
        assertEquals(sample.value(), read(sample.codec(), write(sample.codec(), sample.value())));
        assertEquals(sample.value(), read(sample.codec(), sample.jackson2()));
        if (!STAYS_LOST.contains(sample.name())) {
            assertEquals(sample.value(), read(sample.codec(), sample.jackson3()));
        }
    }

    /** State files hold these bytes, so every later release has to read them. */
    @ParameterizedTest
    @MethodSource("samples")
    void theFormatIsThatOfTheStoredSamples(Sample sample) throws IOException {
        String stored = json(lines("json-0.11.0/values.txt"), sample.name());
        assertEquals(stored, write(sample.codec(), sample.value()));
        assertEquals(sample.value(), read(sample.codec(), stored));
    }

    /** A set finds an element in other bytes by decoding and encoding them. */
    @ParameterizedTest
    @MethodSource("samples")
    void aStoredValueIsWrittenAgainLikeAnEqualOne(Sample sample) {
        Codec<Object> codec = sample.codec();
        assertEquals(write(codec, sample.value()), write(codec, read(codec, sample.jackson2())));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theMapperOfTheMessageWritesAndReadsWhatJackson2Did(Sample sample) {
        Codec<Object> codec = sample.codec(mapperOfTheMessage);
        assertSameJson(sample.jackson2(), write(codec, sample.value()), sample);
        if (!LOST_BY_JACKSON_2.contains(sample.name())) {
            assertEquals(sample.value(), read(codec, sample.jackson2()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{} {}", "{\"count\":\"many\"}"})
    void theMapperOfTheMessageIgnoresUnknownFieldsButNoOtherFault(String json) {
        Codec<Stock> codec = Codec.json(mapperOfTheMessage, Stock.class);
        assertEquals(new Stock(0), read(codec, "{\"later\":1}"));
        assertThrows(IllegalArgumentException.class, () -> read(codec, json));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void membersWithJackson2ReadWhatIsWritten(Sample sample) {
        // No form of such a locale suits both versions, so the changelog has a step for it.
        if (!LOST_BY_JACKSON_2.contains(sample.name()) && !sample.name().equals("LocalesWithScript")) {
            assertEquals(sample.value(), read(sample.codec(mapperOfTheMessage), write(sample.codec(), sample.value())));
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void membersWithJackson3ReadWhatIsWrittenButFailOnAnEnumWithItsOwnText(Sample sample) {
        Codec<Object> member = sample.codec(JACKSON_3);
        assertEquals(sample.jackson3(), JACKSON_3.writeValueAsString(sample.value()));
        if (!LOST_BY_JACKSON_3.contains(sample.name())) {
            assertEquals(sample.jackson3(), write(member, sample.value()));
        }
        String json = write(sample.codec(), sample.value());
        if (sample.name().startsWith("EnumWith")) {
            assertThrows(IllegalArgumentException.class, () -> read(member, json));
        } else if (!LOST_BY_JACKSON_3.contains(sample.name())) {
            assertEquals(sample.value(), read(member, json));
        }
    }

    @Test
    void withoutAnyJacksonTheMessageNamesTheDependency() throws Exception {
        assertTrue(refusalWithout("jackson").contains("tools.jackson.core:jackson-databind"));
    }

    record Visit(OffsetDateTime at, ZonedDateTime zoned) {}

    /** A set would otherwise miss the element that it has stored with another order of fields. */
    @Test
    void aTimeKeepsItsOffset() {
        Codec<Visit> codec = Codec.json(Visit.class);
        String time = "2026-03-05T00:30:00+01:00";
        Visit visit = new Visit(OffsetDateTime.parse(time), ZonedDateTime.parse(time + "[Europe/Berlin]"));

        Visit stored = codec.decode(
                "{\"zoned\":\"%s\",\"at\":\"%1$s\"}".formatted(time).getBytes(UTF_8));

        assertEquals(visit.at(), stored.at());
        assertArrayEquals(codec.encode(visit), codec.encode(stored));
    }

    record Invoice(
            java.sql.Date due,
            @JsonFormat(pattern = "dd.MM.yyyy") java.sql.Date formatted) {}

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "UTC", "America/New_York"})
    void anSqlDateIsTheSameDayInEveryZone(String zone) {
        Codec<Invoice> codec = Codec.json(Invoice.class);
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try {
            Invoice invoice = new Invoice(java.sql.Date.valueOf("2026-03-05"), new java.sql.Date(0));
            String ofJackson2 = "{\"due\":\"2026-03-05\",\"formatted\":\"01.01.1970\"}";
            String ofJackson3 = ofJackson2.replace(
                    "2026-03-05", "" + Instant.ofEpochMilli(invoice.due().getTime()));

            assertEquals(ofJackson2, new String(codec.encode(invoice), UTF_8));
            assertEquals(invoice, codec.decode(ofJackson2.getBytes(UTF_8)));
            assertEquals(invoice, codec.decode(ofJackson3.getBytes(UTF_8)));
        } finally {
            TimeZone.setDefault(before);
        }
    }

    static final class Hidden {
        @SuppressWarnings("unused") // That is the mistake.
        private final String name = "lost";
    }

    record Signal() {}

    @Test
    void aClassWithoutPropertiesIsRefusedUnlessItIsARecord() {
        assertThrows(
                IllegalArgumentException.class, () -> Codec.json(Hidden.class).encode(new Hidden()));
        assertEquals("{}", new String(Codec.json(Signal.class).encode(new Signal()), UTF_8));
    }

    @Test
    void valuesAreNestedAsDeeplyAsWithJackson2() {
        String json = "[".repeat(600) + "]".repeat(600);
        assertEquals(json, write(Codec.json(Object.class), read(Codec.json(Object.class), json)));
    }

    public static class Payment {
        public int cents = 1;

        public boolean issueRefund() {
            throw new AssertionError("not a getter");
        }
    }

    @Test
    void aMethodThatOnlyBeginsLikeAGetterIsNotCalled() {
        assertEquals("{\"cents\":1}", write(Codec.json(Payment.class), new Payment()));
    }

    @JsonIgnoreProperties("PIN")
    public static class Account {
        public int getPIN() {
            return 1234;
        }
    }

    @Test
    void anIgnoredPropertyIsWrittenUnderNeitherName() {
        assertEquals("{}", write(Codec.json(Account.class), new Account()));
    }

    @JsonNaming(SnakeCaseStrategy.class)
    record OldAnnotation(int inStore) {}

    record OldAnnotationOnField(
            @com.fasterxml.jackson.databind.annotation.JsonSerialize(as = Number.class)
            Long id) {}

    record MonthAsNumber(
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) Month month) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public static class Unordered {
        public int y;
        public int x;
    }

    static Stream<Object> ambiguous() {
        return Stream.of(
                new OldAnnotation(1),
                new OldAnnotationOnField(1L),
                new TextNode("a"),
                new MonthAsNumber(Month.MARCH),
                new Unordered());
    }

    @ParameterizedTest
    @MethodSource("ambiguous")
    void aClassThatCouldBeMisreadIsRefused(Object value) {
        Codec<Object> codec = Codec.json(JsonSamples.typeOf(value));
        String stored = write(Codec.json(mapperOfTheMessage, value.getClass()), value);
        assertAsksForAMapper(() -> read(codec, stored));
        assertAsksForAMapper(() -> write(codec, value));
    }

    @JsonNaming(SnakeCaseStrategy.class)
    @tools.jackson.databind.annotation.JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record BothAnnotations(int inStore) {}

    @Test
    void aClassMayHaveTheAnnotationsOfBothVersions() {
        assertEquals(new BothAnnotations(1), read(Codec.json(BothAnnotations.class), "{\"in_store\":1}"));
    }

    public static class SetByConstructor {
        private final int hidden;

        public SetByConstructor() {
            this(0);
        }

        public SetByConstructor(int count) {
            hidden = count;
        }

        public int getCount() {
            return hidden;
        }
    }

    @Test
    void aPropertyThatOnlyASecondConstructorSetsIsNotDropped() {
        assertAsksForAMapper(() -> read(Codec.json(SetByConstructor.class), "{\"count\":1}"));
    }

    record Stock(int count) {}

    /** Is on the class path of all tests, as if some dependency had brought it. */
    public static class StrayModule extends SimpleModule {
        record Renaming(@JsonProperty("n") int count) {}

        public StrayModule() {
            addSerializer(Long.class, ToStringSerializer.instance);
            setMixInAnnotation(Stock.class, Renaming.class);
        }
    }

    @Test
    void aModuleOnTheClassPathDoesNotChangeTheFormat() {
        assertEquals("7", write(Codec.json(Long.class), 7L));
        assertEquals("{\"count\":1}", write(Codec.json(Stock.class), new Stock(1)));
        assertEquals(new Stock(1), read(Codec.json(Stock.class), "{\"count\":1}"));
    }

    @Test
    void whatSuchAModuleHasWrittenIsReadRightOrRefused() {
        assertEquals(7L, read(Codec.json(Long.class), "\"7\""));
        assertAsksForAMapper(() -> read(Codec.json(Stock.class), "{\"n\":1}"));
    }

    record Kotlin(Pair<String, Integer> pair) {}

    @Test
    void kotlinsClassesAreReadWithItsModule() {
        Codec<Kotlin> codec = Codec.json(Kotlin.class);
        Kotlin value = new Kotlin(new Pair<>("a", 1));
        assertEquals(value, read(codec, write(codec, value)));
    }

    private static void assertAsksForAMapper(Runnable call) {
        String message = assertThrows(IllegalArgumentException.class, call::run).getMessage();
        assertTrue(message.contains("pass a mapper"), message);
    }

    /** Jackson 2 writes getters that have no field in the order of reflection, which differs between runs. */
    private static void assertSameJson(String expected, String actual, Sample sample) {
        if (sample.value() instanceof JsonSamples.Bean) {
            assertEquals(JACKSON_3.readTree(expected), JACKSON_3.readTree(actual));
        } else {
            assertEquals(expected, actual);
        }
    }

    /** Returns the message of {@code Codec.json(Class)} on a class path without the jars that have this text in their path. */
    private static String refusalWithout(String jars) throws Exception {
        List<URL> kept = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            URL url = Path.of(entry).toUri().toURL();
            if (!entry.endsWith(".jar") || !url.getPath().contains(jars)) {
                kept.add(url);
            }
        }
        try (var loader = new URLClassLoader(kept.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Method json = loader.loadClass(Codec.class.getName()).getMethod("json", Class.class);
            var thrown = assertThrows(InvocationTargetException.class, () -> json.invoke(null, String.class));
            return assertInstanceOf(IllegalStateException.class, thrown.getCause())
                    .getMessage();
        }
    }

    private static <V> String write(Codec<V> codec, V value) {
        return new String(codec.encode(value), UTF_8);
    }

    private static <V> V read(Codec<V> codec, String json) {
        return codec.decode(json.getBytes(UTF_8));
    }

    private static List<String> lines(String file) throws IOException {
        try (InputStream in = JsonFormatTest.class.getResourceAsStream("/" + file)) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }

    private static String json(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + " "))
                .findFirst()
                .orElseThrow()
                .substring(name.length() + 1);
    }
}
