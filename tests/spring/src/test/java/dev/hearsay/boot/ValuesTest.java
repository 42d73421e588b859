package dev.hearsay.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.spring.HearsayCodecs;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** The types that applications use come back as they were put: with each JSON codec, and on each way between two members. */
@HearsayTest(
        value = ValuesTest.App.class,
        instances = 2,
        properties = {
            "spring.main.web-application-type=none",
            "spring.main.lazy-initialization=true",
            "spring.cloud.bus.enabled=false"
        })
class ValuesTest {
    private static final String JACKSON_3 = "tools.jackson.databind.json.JsonMapper";

    @EnableAutoConfiguration
    static class App {}

    record Price(UUID item, BigDecimal amount, long stock, Optional<String> note) {}

    record Term(Instant from, LocalDate day, Duration length) {}

    record Order(OffsetDateTime placed) {}

    record Auction(ZonedDateTime ends) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes({@JsonSubTypes.Type(Bid.class), @JsonSubTypes.Type(Refund.class)})
    sealed interface Event {}

    record Bid(long cents) implements Event {}

    record Refund(long cents) implements Event {}

    record History(List<Event> events) {}

    enum Role {
        ADMIN,
        CLERK
    }

    record User(Set<Role> roles, Set<String> tags) {}

    record Cart(Map<String, Integer> items) {}

    record Team(Set<Cart> carts) {}

    /**
     * @param read what comes back, and is the same element of a set
     * @param stored what 0.10.0 has written for {@code put}, with {@code Codec.json(Class)}
     */
    record Sample<V>(Class<V> type, V put, V read, String stored) {
        Sample(Class<V> type, V value, String stored) {
            this(type, value, value, stored);
        }

        @Override
        public String toString() {
            return type.getSimpleName();
        }
    }

    static Stream<Sample<?>> samples() {
        ZonedDateTime ends = ZonedDateTime.parse("2027-04-01T00:30+02:00[Europe/Berlin]");
        // "Aa" and "BB" have one hash, so that not even a HashSet gives them one order.
        SequencedSet<String> tags = new LinkedHashSet<>(List.of("Aa", "BB"));
        SequencedSet<Role> roles = new LinkedHashSet<>(List.of(Role.CLERK, Role.ADMIN));
        SequencedMap<String, Integer> items = new LinkedHashMap<>();
        items.put("jam", 1);
        items.put("tea", 2);
        Cart empty = new Cart(Map.of());
        return Stream.of(
                new Sample<>(
                        Price.class,
                        new Price(new UUID(1, 2), new BigDecimal("19.90"), Long.MAX_VALUE, Optional.of("größe")),
                        """
                        {"item":"00000000-0000-0001-0000-000000000002","amount":19.90,\
                        "stock":9223372036854775807,"note":"größe"}"""),
                new Sample<>(
                        Term.class,
                        new Term(Instant.ofEpochSecond(1, 1), LocalDate.of(2027, 3, 1), Duration.ofMillis(90_500)),
                        """
                        {"from":"1970-01-01T00:00:01.000000001Z","day":"2027-03-01","length":"PT1M30.5S"}"""),
                new Sample<>(Order.class, new Order(OffsetDateTime.parse("2027-01-01T00:30+01:00")), """
                        {"placed":"2027-01-01T00:30:00+01:00"}"""),
                new Sample<>(Auction.class, new Auction(ends), new Auction(ends.withFixedOffsetZone()), """
                        {"ends":"2027-04-01T00:30:00+02:00"}"""),
                new Sample<>(Event.class, new Refund(5), """
                        {"@type":"Refund","cents":5}"""),
                new Sample<>(History.class, new History(List.of(new Bid(5), new Refund(5))), """
                        {"events":[{"@type":"Bid","cents":5},{"@type":"Refund","cents":5}]}"""),
                new Sample<>(User.class, new User(roles, tags), new User(roles.reversed(), tags.reversed()), """
                        {"roles":["CLERK","ADMIN"],"tags":["Aa","BB"]}"""),
                new Sample<>(Cart.class, new Cart(items), new Cart(items.reversed()), """
                        {"items":{"jam":1,"tea":2}}"""),
                new Sample<>(
                        Team.class,
                        new Team(new LinkedHashSet<>(List.of(new Cart(items), empty))),
                        new Team(new LinkedHashSet<>(List.of(empty, new Cart(items.reversed())))),
                        """
                        {"carts":[{"items":{"jam":1,"tea":2}},{"items":{}}]}"""));
    }

    /** One run of this class has only Jackson 2. */
    private static <V> List<Codec<V>> codecs(ApplicationContext context, Class<V> type) {
        boolean jackson3 = ClassUtils.isPresent(JACKSON_3, null);
        Object mapper = context.getBean(ClassUtils.resolveClassName(
                jackson3 ? JACKSON_3 : "com.fasterxml.jackson.databind.ObjectMapper", null));
        List<Codec<V>> codecs = new ArrayList<>();
        codecs.add(context.getBean(HearsayCodecs.class).of(type));
        codecs.add(Codec.json(mapper, type));
        if (jackson3) {
            codecs.add(Codec.json(type));
        }
        return codecs;
    }

    @ParameterizedTest
    @MethodSource("samples")
    <V> void aValueComesBackFromAMapATopicAndARequest(Sample<V> sample, Applications applications) throws Exception {
        Cluster one = applications.get(0).getBean(Cluster.class);
        Cluster other = applications.get(1).getBean(Cluster.class);
        for (Codec<V> codec : codecs(applications.get(0), sample.type)) {
            String name = UUID.randomUUID().toString();
            one.state().confirmedByAll().map(name, codec).put("key", sample.put).join();
            assertThat(other.state().map(name, codec).get("key")).isEqualTo(sample.read);

            var heard = new CompletableFuture<V>();
            one.topic(name, codec).publish(sample.put).join();
            other.topic(name, codec).subscribe(1, message -> heard.complete(message.payload()));
            assertThat(heard.get(30, SECONDS)).isEqualTo(sample.read);

            RequestType<V, V> echo = RequestType.of(name, codec, codec);
            other.onRequest(echo, request -> request.payload());
            assertThat(one.request(other.self().name(), echo, sample.put).join())
                    .isEqualTo(sample.read);
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    <V> void equalValuesAreOneElementOfASet(Sample<V> sample, Applications applications) {
        State one = state(applications, 0);
        State other = state(applications, 1);
        for (Codec<V> codec : codecs(applications.get(0), sample.type)) {
            String name = UUID.randomUUID().toString();
            var there = other.set(name, codec);
            one.set(name, codec).add(sample.put).join();
            assertThat(there.contains(sample.read)).isTrue();

            there.add(sample.read).join();
            assertThat(there.all()).containsExactly(sample.read);
            assertThat(there.size()).isOne();

            assertThat(there.remove(sample.read).join()).isTrue();
            assertThat(one.set(name, Codec.BYTES).size()).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    <V> void whatTheLastReleaseStoredIsReadFoundAndWrittenAgain(Sample<V> sample, Applications applications) {
        State state = state(applications, 0);
        for (Codec<V> codec : codecs(applications.get(0), sample.type)) {
            String name = UUID.randomUUID().toString();
            state.map(name, Codec.TEXT).put("key", sample.stored).join();
            state.set(name, Codec.TEXT).add(sample.stored).join();

            assertThat(new String(codec.encode(sample.put), UTF_8)).isEqualTo(sample.stored);
            assertThat(state.map(name, codec).get("key")).isEqualTo(sample.read);
            assertThat(state.set(name, codec).remove(sample.read).join()).isTrue();
        }
    }

    private static State state(Applications applications, int instance) {
        return applications.get(instance).getBean(Cluster.class).state().confirmedByAll();
    }

    record Stock(Map<Bid, Integer> counts) {}

    @Test
    void aValueThatWouldNotComeBackIsNotEncoded(Applications applications) {
        for (Codec<Stock> codec : codecs(applications.get(0), Stock.class)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> codec.encode(new Stock(Map.of(new Bid(5), 1))))
                    .withMessageContaining("would not come back");
        }
    }

    sealed interface Untagged {}

    record Only(long cents) implements Untagged {}

    record Envelope(Untagged content) {}

    @Test
    void aSealedTypeWithoutTypeInformationHasNoCodec(Applications applications) {
        assertThatIllegalStateException()
                .isThrownBy(
                        () -> applications.get(0).getBean(HearsayCodecs.class).of(Envelope.class))
                .withMessageContaining("@JsonTypeInfo");
    }
}
