package dev.hearsay.agent.lean;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class JsonValuesTest {
    @Test
    void whatIsReadIsWrittenAlike() {
        String json = "{\"z\":[1,2.50,1E+3,99999999999999999999,true,null],\"a\":\"é/😀\\u0001\"}";
        assertEquals(json, new String(JsonValues.write(JsonValues.read(json.getBytes(UTF_8))), UTF_8));
    }

    @Test
    void anErrorHasItsPlaceIfThereIsOne() {
        assertEquals("line 1, column 11: Duplicate field 'a'", error("{\"a\":1,\"a\":2}"));
        assertTrue(error("[".repeat(100)).startsWith("Document nesting depth (65)"));
        assertEquals("it is not Unicode text", error("\0\0{\0"));
    }

    private static String error(String json) {
        return assertThrows(IllegalArgumentException.class, () -> JsonValues.read(json.getBytes(UTF_8)))
                .getMessage();
    }
}
