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
import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.reflect.Type;
import java.net.InetAddress;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** A codec is refused if and only if its mapper could not tell the subtypes of a sealed type apart. */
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

    static Stream<Object> readable() {
        return Stream.of(
                new Bid(5),
                new Payments(List.of(new Card(1), new Cash(1)), Optional.of(new Cash(2))),
                new TaggedFields(new Bid(5), List.of(new Refund(5))),
                new Ignored(1, null),
                new IgnoredByName(1, null),
                new WithFactory(new Debt(-1)),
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
