package dev.hearsay.api;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Values of the types that applications use. {@code main} has written {@code json-0.10.0/*.txt}, compiled with {@code -parameters}, on the
 * jars of 0.10.0: once beside Jackson 2.23.1 and its modules jdk8, jsr310 and parameter-names, and once beside Jackson 3.3.1.
 */
@SuppressWarnings({"JavaUtilDate", "UnusedVariable", "EffectivelyPrivate"
}) // Applications have such classes, and Jackson reads them.
public final class JsonSamples {
    private JsonSamples() {}

    /** Writes the name and the JSON of each sample to the file that the argument names. */
    public static void main(String[] args) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Object value : all()) {
            byte[] json = Codec.json(typeOf(value)).encode(value);
            lines.add(value.getClass().getSimpleName() + " " + new String(json, StandardCharsets.UTF_8));
        }
        Files.write(Path.of(args[0]), lines);
    }

    @SuppressWarnings("unchecked") // The class of this very value.
    static Class<Object> typeOf(Object value) {
        return (Class<Object>) value.getClass();
    }

    static List<Object> all() {
        Instant at = Instant.parse("2025-02-03T04:05:06.789Z");
        return List.of(
                "größe \"7\"\n世😀/",
                Long.MAX_VALUE,
                new Numbers(-1, 1e-7, Double.NaN, 0.1f, new BigDecimal("0.1900"), BigInteger.TWO.pow(70), 'x', null),
                new Identifiers(new UUID(1, 2), URI.create("urn:tea"), Currency.getInstance("EUR")),
                new Locales(List.of(Locale.US, Locale.GERMAN, Locale.ROOT)),
                new LocalesWithScript(Stream.of("zh-Hant-TW", "sr-Latn", "de-DE-u-co-phonebk")
                        .map(Locale::forLanguageTag)
                        .toList()),
                new Containers(
                        List.of(2, 1), Set.of("a"), Map.of(2, "b", 10, "a"), Map.of("any", List.of(1, 2.5, true))),
                new Optionals(Optional.of("a"), Optional.empty(), OptionalInt.of(1)),
                new Times(at, Duration.ofMillis(90_500), Period.ofDays(3), ZoneId.of("Europe/Paris")),
                new Locals(LocalDate.of(2025, 3, 1), LocalTime.NOON, LocalDateTime.of(2025, 3, 1, 4, 5)),
                new Zoned(OffsetDateTime.parse(at.toString()), ZonedDateTime.parse(at.toString())),
                new Periods(Year.of(2025), YearMonth.of(2025, 3), MonthDay.of(3, 1), DayOfWeek.MONDAY),
                new Months(Month.MARCH, List.of(Month.JANUARY, Month.DECEMBER), Map.of(Month.MAY, 1)),
                new Dates(Date.from(at), Timestamp.from(at)),
                new Enums(Stage.OPEN, Stage.PAID, Coded.GOLD),
                new EnumWithText(Status.PAID, Map.of(Status.PAID, 1), ChronoUnit.DAYS),
                new EnumWithDigits(Grade.FIRST),
                new Tagged(new Card("visa")),
                new TaggedOutside("card", new Card("visa")),
                new Cases(1, 2, true, "e", "u"),
                new Empty(),
                with(new Fields(), bean -> {
                    bean.zone = "eu";
                    bean.port = 80;
                }),
                with(new FinalList(), bean -> bean.getItems().add("tea")),
                with(new OnlyGetters(), bean -> {
                    bean.getURLs().add("/tea");
                    bean.getSizes().put("s", 1);
                }),
                new DerivedList("a b"),
                with(new TwoGetters(), bean -> bean.setItems(List.of("tea"))),
                new FinalField(7),
                with(new Acronyms(), bean -> {
                    bean.setURL("/tea");
                    bean.setURLPath("tea");
                    bean.setOK(true);
                }),
                with(new AcronymWithoutSetter(), bean -> bean.id = 7),
                with(new SecondCapital(), bean -> bean.setETag("v1")),
                with(new SecondCapitalWithoutSetter(), bean -> bean.xCoords.add(1)),
                with(new SmallLetter(), bean -> {
                    bean.seteTag("v1");
                    bean.set_id(7);
                }),
                with(new Renamed(), bean -> bean.setURL("/tea")),
                new Created("/tea", 2),
                new ByParameters("tea", 2),
                new HiddenConstructor("tea", 2),
                new Wrapper("tea"),
                new TwoConstructors(Duration.ofSeconds(2)),
                with(new Positions(), bean -> bean.x = 1));
    }

    private static <T> T with(T bean, Consumer<T> change) {
        change.accept(bean);
        return bean;
    }

    record Numbers(int i, double d, double nan, float f, BigDecimal decimal, BigInteger big, char c, Long none) {}

    record Identifiers(UUID id, URI uri, Currency currency) {}

    record Locales(List<Locale> list) {}

    record LocalesWithScript(List<Locale> list) {}

    record Containers(List<Integer> list, Set<String> set, Map<Integer, String> map, Object untyped) {}

    record Optionals(Optional<String> some, Optional<String> none, OptionalInt number) {}

    record Times(Instant at, Duration term, Period period, ZoneId zone) {}

    record Locals(LocalDate date, LocalTime time, LocalDateTime both) {}

    record Zoned(OffsetDateTime offset, ZonedDateTime zoned) {}

    record Periods(Year year, YearMonth month, MonthDay day, DayOfWeek weekday) {}

    record Months(Month month, List<Month> list, Map<Month, Integer> keys) {}

    record Dates(Date date, Timestamp timestamp) {}

    enum Stage {
        @JsonAlias("NEW")
        OPEN,
        @JsonProperty("paid")
        PAID
    }

    enum Coded {
        GOLD;

        @JsonValue
        int code() {
            return 79;
        }
    }

    record Enums(Stage plain, Stage renamed, Coded coded) {}

    enum Status {
        PAID;

        @Override
        public String toString() {
            return "Paid";
        }
    }

    record EnumWithText(Status status, Map<Status, Integer> keys, ChronoUnit unit) {}

    /** The text of the first constant is the index of the second. */
    enum Grade {
        FIRST,
        SECOND;

        @Override
        public String toString() {
            return this == FIRST ? "1" : "2";
        }
    }

    record EnumWithDigits(Grade grade) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    sealed interface Payment {}

    record Card(String brand) implements Payment {}

    record Tagged(Payment payment) {}

    record TaggedOutside(
            String kind,

            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.EXTERNAL_PROPERTY, property = "kind")
            Payment payment) {}

    record Cases(int a, int A, boolean isOK, String eTag, String URL) {}

    record Empty() {}

    public record DerivedList(String text) {
        @JsonProperty
        public List<String> getWords() {
            return List.of(text.split(" "));
        }
    }

    /** Equal to another if their fields are. */
    abstract static class Bean {
        @Override
        public final String toString() {
            Map<String, Object> fields = new TreeMap<>();
            for (var field : getClass().getDeclaredFields()) {
                try {
                    field.setAccessible(true);
                    fields.put(field.getName(), field.get(this));
                } catch (IllegalAccessException e) {
                    throw new LinkageError(field.getName(), e);
                }
            }
            return getClass().getSimpleName() + fields;
        }

        @Override
        public final boolean equals(Object other) {
            return other instanceof Bean && toString().equals(other.toString());
        }

        @Override
        public final int hashCode() {
            return toString().hashCode();
        }
    }

    public static class Fields extends Bean {
        public String zone;
        public int port;
    }

    public static class FinalList extends Bean {
        private final List<String> items = new ArrayList<>();

        public List<String> getItems() {
            return items;
        }
    }

    public static class OnlyGetters extends Bean {
        private final List<String> list = new ArrayList<>();
        private final Map<String, Integer> map = new LinkedHashMap<>();

        public List<String> getURLs() {
            return list;
        }

        public Map<String, Integer> getSizes() {
            return map;
        }
    }

    public static class TwoGetters extends Bean {
        private final List<String> items = new ArrayList<>();

        public List<String> getItems() {
            return items;
        }

        public void setItems(List<String> value) {
            items.clear();
            items.addAll(value);
        }

        public List<String> getLines() {
            return items;
        }
    }

    public static class FinalField extends Bean {
        private final int count;

        FinalField() {
            this(0);
        }

        FinalField(int value) {
            count = value;
        }

        public int getCount() {
            return count;
        }
    }

    public static class Acronyms extends Bean {
        private String url;
        private String urlPath;
        private boolean fine;

        public String getURL() {
            return url;
        }

        public void setURL(String value) {
            url = value;
        }

        public String getURLPath() {
            return urlPath;
        }

        public void setURLPath(String value) {
            urlPath = value;
        }

        public boolean isOK() {
            return fine;
        }

        public void setOK(boolean value) {
            fine = value;
        }
    }

    public static class AcronymWithoutSetter extends Bean {
        private int id;

        public int getID() {
            return id;
        }
    }

    /** As Lombok names accessors. */
    public static class SecondCapital extends Bean {
        private String eTag;

        public String getETag() {
            return eTag;
        }

        public void setETag(String value) {
            eTag = value;
        }
    }

    public static class SecondCapitalWithoutSetter extends Bean {
        private final List<Integer> xCoords = new ArrayList<>();

        public List<Integer> getXCoords() {
            return xCoords;
        }
    }

    /** As IDEs name accessors. */
    public static class SmallLetter extends Bean {
        private String eTag;
        private int _id;

        public String geteTag() {
            return eTag;
        }

        public void seteTag(String value) {
            eTag = value;
        }

        public int get_id() {
            return _id;
        }

        public void set_id(int value) {
            _id = value;
        }
    }

    public static class Renamed extends Bean {
        @JsonProperty("link")
        private String url;

        public String getURL() {
            return url;
        }

        public void setURL(String value) {
            url = value;
        }
    }

    public static class Created extends Bean {
        private final String url;
        private final int count;

        @JsonCreator
        Created(@JsonProperty("url") String url, @JsonProperty("count") int count) {
            this.url = url;
            this.count = count;
        }

        public String getURL() {
            return url;
        }

        public int getCount() {
            return count;
        }
    }

    public static class ByParameters extends Bean {
        private final String item;
        private final int count;

        public ByParameters(String item, int count) {
            this.item = item;
            this.count = count;
        }

        public String getItem() {
            return item;
        }

        public int getCount() {
            return count;
        }
    }

    public static class HiddenConstructor extends Bean {
        public final String item;
        public final int count;

        HiddenConstructor(String item, int count) {
            this.item = item;
            this.count = count;
        }
    }

    public static class Wrapper extends Bean {
        @JsonValue
        private final String text;

        private Wrapper(String value) {
            text = value;
        }
    }

    public static class TwoConstructors extends Bean {
        public long time;

        public TwoConstructors() {}

        public TwoConstructors(Duration time) {
            this.time = time.toMillis();
        }
    }

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    @JsonPropertyOrder({"y", "x"})
    public static class Positions extends Bean {
        public int y;
        public int x;
    }
}
