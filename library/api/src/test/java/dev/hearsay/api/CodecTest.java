package dev.hearsay.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.io.IOException;
import java.time.Month;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodecTest {
    record Order(String orderId, int count, Map<String, String> notes) {}

    private static final Codec<Order> ORDERS = Codec.json(Order.class);

    @Test
    void twoFunctionsMakeACodec() {
        Codec<Integer> numbers =
                Codec.of(n -> n.toString().getBytes(UTF_8), b -> Integer.valueOf(new String(b, UTF_8)));
        assertEquals(42, numbers.decode(numbers.encode(42)));
    }

    @Test
    void anyFailureOfAFunctionIsAnIllegalArgument() {
        Codec<String> broken = Codec.of(text -> null, bytes -> {
            throw new IOException("truncated");
        });
        assertInstanceOf(
                IOException.class,
                assertThrows(IllegalArgumentException.class, () -> broken.decode(new byte[3]))
                        .getCause());
        assertThrows(IllegalArgumentException.class, () -> broken.encode("text"));
    }

    @Test
    void equalValuesHaveEqualJson() {
        Map<String, String> notes = new LinkedHashMap<>();
        notes.put("z", "Zürich");
        notes.put("a", "");
        Order order = new Order("o-1", 2, notes);
        assertEquals(
                "{\"orderId\":\"o-1\",\"count\":2,\"notes\":{\"a\":\"\",\"z\":\"Zürich\"}}",
                new String(ORDERS.encode(order), UTF_8));
        assertEquals(order, ORDERS.decode(ORDERS.encode(order)));
    }

    @Test
    void jsonOfAnotherVersionOfTheProgramIsRead() {
        assertEquals(
                new Order("o-1", 0, null),
                ORDERS.decode("\uFEFF{\"orderId\":\"o-1\",\"later\":true}\r\n".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[1]", "{\"count\":\"many\"}", "{", "{} {}"})
    void whatIsNoSuchValueIsNotUnderstood(String json) {
        assertThrows(IllegalArgumentException.class, () -> ORDERS.decode(json.getBytes(UTF_8)));
    }

    @Test
    void jsonCodecsOfOneTypeAreEqual() {
        assertEquals(Codec.json(Order.class), Codec.json(Order.class));
    }

    @Test
    void theApplicationsMapperReadsGenericTypes() {
        ObjectMapper mapper = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        Codec<List<Order>> lists = Codec.json(mapper, new TypeReference<List<Order>>() {}.getType());
        List<Order> orders = List.of(new Order("o-1", 2, Map.of()));
        assertTrue(new String(lists.encode(orders), UTF_8).contains("order_id"));
        assertEquals(orders, lists.decode(lists.encode(orders)));
        assertThrows(IllegalArgumentException.class, () -> Codec.json("no mapper", Order.class));
    }

    @Test
    void theApplicationsMapperOfJackson3KeepsItsOwnFormat() {
        Codec<Month> months = Codec.json(new tools.jackson.databind.json.JsonMapper(), Month.class);
        assertEquals("3", new String(months.encode(Month.MARCH), UTF_8));
        assertEquals(Month.MARCH, months.decode(months.encode(Month.MARCH)));
    }
}
