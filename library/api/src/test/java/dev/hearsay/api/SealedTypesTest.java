package dev.hearsay.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** A type or a value is refused if and only if the mapper could not read it back. */
class SealedTypesTest {
    private static final ObjectMapper JACKSON_2 = new ObjectMapper().findAndRegisterModules();
    private static final JsonMapper JACKSON_3 = new JsonMapper();

    sealed interface Event {}

    record Bid(long cents) implements Event {}

    record Refund(long cents) implements Event {}

    record InField(Event event) {}

    record InList(List<Event> events) {}

    record InArray(@SuppressWarnings("ArrayRecordComponent") Event[] events) {}

    record InMap(Map<String, List<Event>> events) {}

    record InEntry(Map.Entry<String, Event> event) {}

    record InOptional(Optional<Event> event) {}

    record Box<T>(T content) {}

    record InGeneric(Box<Event> box) {}

    record InRecursive(InRecursive next, InField last) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Wrapped.class))
    sealed interface InSubtype {}

    record Wrapped(Event event) implements InSubtype {}

    /** A {@code Truck} would come back as a {@code Vehicle}. */
    static sealed class Vehicle {
        public int wheels;
    }

    static final class Truck extends Vehicle {}

    @ParameterizedTest
    @ValueSource(
            classes = {
                Event.class,
                InField.class,
                InList.class,
                InArray.class,
                InMap.class,
                InEntry.class,
                InOptional.class,
                InGeneric.class,
                InRecursive.class,
                InSubtype.class,
                Vehicle.class
            })
    void aSealedTypeWithoutTypeInformationIsRefused(Class<?> type) {
        assertRefused(() -> Codec.json(type));
        assertRefused(() -> Codec.json(JACKSON_3, type));
        assertRefused(() -> Codec.json(JACKSON_2, type).encode(new Bid(5)));
    }

    private static void assertRefused(Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains("@JsonTypeInfo(use = "), message);
    }

    @Test
    void theRefusalNamesTheTypeAndTheField() {
        String message = assertThrows(IllegalArgumentException.class, () -> Codec.json(InRecursive.class))
                .getMessage();
        assertTrue(message.contains("$Event, in the field 'event' of " + InField.class.getName()), message);
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Card.class), @JsonSubTypes.Type(Cash.class)})
    sealed interface Payment {}

    record Card(long cents) implements Payment {}

    sealed interface Offline extends Payment {}

    record Cash(long cents) implements Offline {}

    record Payments(List<Payment> all, Optional<Payment> last) {}

    record TaggedFields(
            @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Event event,
            @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) List<Event> events) {}

    record Ignored(int id, @JsonIgnore Event event) {}

    @JsonIgnoreProperties("event")
    record IgnoredByName(int id, Event event) {}

    sealed interface Amount {
        @JsonCreator
        static Amount of(@JsonProperty("cents") long cents) {
            return cents < 0 ? new Debt(cents) : new Credit(cents);
        }
    }

    record Debt(long cents) implements Amount {}

    record Credit(long cents) implements Amount {}

    record WithFactory(Amount amount) {}

    enum Sign {
        PLUS {}
    }

    record SealedByJava(ZoneId zone, InetAddress address, Sign sign) {}

    record Entries(Map.Entry<String, Integer> first, List<Map.Entry<String, Bid>> rest) {}

    static Stream<Object> readable() {
        return Stream.of(
                new Entries(Map.entry("a", 1), List.of(Map.entry("b", new Bid(2)))),
                new Bid(5),
                new Payments(List.of(new Card(1), new Cash(1)), Optional.of(new Cash(2))),
                new TaggedFields(new Bid(5), List.of(new Refund(5))),
                new Ignored(1, null),
                new IgnoredByName(1, null),
                new WithFactory(new Debt(-1)),
                new HasRenamed(List.of(new Renamed.Order.Created("7"), new Renamed.Invoice.Created("7"))),
                new HasOpen(null),
                new ByTime(Map.of(ZonedDateTime.parse("2027-04-01T00:30Z"), "a")),
                new SealedByJava(ZoneId.of("Europe/Paris"), InetAddress.ofLiteral("10.0.0.1"), Sign.PLUS));
    }

    @ParameterizedTest
    @MethodSource("readable")
    void whateverTheMapperCanReadIsAccepted(Object value) {
        assertComesBack(Codec.json(JsonSamples.typeOf(value)), value);
        assertComesBack(Codec.json(JACKSON_3, value.getClass()), value);
        assertComesBack(Codec.json(JACKSON_2, value.getClass()), value);
    }

    private static <V> void assertComesBack(Codec<V> codec, V value) {
        assertEquals(value, codec.decode(codec.encode(value)));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Shared {
        sealed interface Order extends Shared {
            record Created(String id) implements Shared.Order {}
        }

        sealed interface Invoice extends Shared {
            record Created(String id) implements Shared.Invoice {}
        }
    }

    record HasShared(List<Shared> events) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Renamed.Order.Created.class), @JsonSubTypes.Type(Renamed.Invoice.Created.class)})
    sealed interface Renamed {
        sealed interface Order extends Renamed {
            record Created(String id) implements Renamed.Order {}
        }

        sealed interface Invoice extends Renamed {
            @JsonTypeName("InvoiceCreated")
            record Created(String id) implements Renamed.Invoice {}
        }
    }

    record HasRenamed(List<Renamed> events) {}

    @ParameterizedTest
    @ValueSource(classes = {Shared.class, HasShared.class})
    void subtypesWithOneNameAreRefused(Class<?> type) {
        for (Executable call : List.<Executable>of(
                () -> Codec.json(type),
                () -> Codec.json(JACKSON_3, type),
                () -> Codec.json(JACKSON_2, type).encode(new Bid(5)))) {
            String message = assertThrows(IllegalArgumentException.class, call).getMessage();
            for (String part : List.of("$Order$Created", "$Invoice$Created", "@JsonTypeName")) {
                assertTrue(message.contains(part), message);
            }
        }
    }

    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2027-04-01T00:30+02:00[Europe/Berlin]");
    private static final ZonedDateTime PARIS = BERLIN.withZoneSameInstant(ZoneId.of("Europe/Paris"));

    static class Base {
        public int wheels = 4;
    }

    static class Van extends Base {
        public int load = 2;
    }

    record HasBase(List<Base> all) {}

    interface Open {}

    record Opened(int id) implements Open {}

    record HasOpen(Open content) {}

    record ByRecord(Map<Opened, Integer> counts) {}

    /** Jackson writes such a key with {@code toString}, and reads it with the constructor. */
    record Sku(String id) {}

    record BySku(Map<Sku, Integer> counts) {}

    record ByTime(Map<ZonedDateTime, String> visits) {}

    record Times(Set<ZonedDateTime> visits) {}

    static Stream<Object> lossy() {
        return Stream.of(
                new HasBase(List.of(new Base(), new Van())),
                new HasOpen(new Opened(1)),
                new ByRecord(Map.of(new Opened(1), 2)),
                new BySku(Map.of(new Sku("tea"), 2)),
                new ByTime(Map.of(BERLIN, "a", PARIS, "b")),
                new Times(Set.of(BERLIN, PARIS)));
    }

    @ParameterizedTest
    @MethodSource("lossy")
    void aValueThatWouldNotComeBackWholeIsRefused(Object value) {
        codecs(value.getClass()).forEach(codec -> assertRefused(() -> codec.encode(value)));
    }

    @Test
    void aSubclassOfTheCodecsOwnTypeIsRefusedByItsLostField() {
        for (Codec<Object> codec : codecs(Base.class)) {
            String message = assertThrows(IllegalArgumentException.class, () -> codec.encode(new Van()))
                    .getMessage();
            assertTrue(message.contains("/load") || message.contains("\"load\""), message);
        }
    }

    /** As Hibernate's proxies do, it adds a property without data. */
    static class Proxy extends Base {
        public Map<String, String> handler = Map.of();
    }

    @JsonIgnoreProperties(value = "now", allowGetters = true)
    record Changing(Base base, Object untyped) {
        @JsonProperty
        long now() {
            return System.nanoTime();
        }
    }

    @Test
    void aValueThatLosesNoPartIsAcceptedEvenIfItsJsonChanges() {
        Codec<Changing> codec = Codec.json(Changing.class);
        byte[] json = codec.encode(new Changing(new Proxy(), new BigDecimal("1.10")));
        assertTrue(new String(json, UTF_8).contains("1.10"));
    }

    record Ordinary(String name, List<Payment> payments, Map<String, Sign> signs, ZonedDateTime at) {
        static final AtomicInteger MADE = new AtomicInteger();

        Ordinary {
            MADE.incrementAndGet();
        }
    }

    @Test
    void anOrdinaryRecordIsNotReadBack() {
        var value = new Ordinary("a", List.of(new Card(1)), Map.of("b", Sign.PLUS), BERLIN);
        codecs(Ordinary.class).forEach(codec -> codec.encode(value));
        assertEquals(1, Ordinary.MADE.get());
    }

    @SuppressWarnings("unchecked") // The tests pass values of this type.
    private static List<Codec<Object>> codecs(Class<?> type) {
        return List.of(Codec.json((Class<Object>) type), Codec.json(JACKSON_3, type), Codec.json(JACKSON_2, type));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Advised {}

    record Done(int id) implements Advised {}

    @Test
    void theAnnotationOfTheMessageIsEnoughForJackson3() {
        Codec<Advised> codec = Codec.json(Advised.class);
        assertEquals("{\"@type\":\"Done\",\"id\":1}", new String(codec.encode(new Done(1)), UTF_8));
        assertComesBack(codec, new Done(1));
    }

    @Test
    void theArgumentOfAGenericTypeIsCheckedAndKeepsItsTag() {
        Type tagged = new TypeReference<Map<String, List<Payment>>>() {}.getType();
        Type boxed = new TypeReference<Box<Payment>>() {}.getType();
        Type untagged = new TypeReference<List<Event>>() {}.getType();
        for (Object mapper : List.of(JACKSON_2, JACKSON_3)) {
            assertComesBack(Codec.json(mapper, tagged), Map.of("ann", List.of(new Card(1), new Cash(1))));
            assertComesBack(Codec.json(mapper, boxed), new Box<>(new Cash(1)));
            assertRefused(() -> Codec.json(mapper, untagged).encode(List.of()));
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    interface Tagging {}

    @Test
    void aMapperOfJackson2MayGetItsMixInAfterTheCodecIsMade() {
        ObjectMapper mapper = new ObjectMapper();
        Codec<InField> codec = Codec.json(mapper, InField.class);
        mapper.addMixIn(Event.class, Tagging.class);
        assertComesBack(codec, new InField(new Refund(5)));
    }
}
