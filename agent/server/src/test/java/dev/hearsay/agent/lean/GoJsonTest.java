package dev.hearsay.agent.lean;

import static dev.hearsay.agent.lean.GoJson.object;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GoJsonTest {
    private static final Map<String, Object> NESTED =
            object("a", List.of(1, 0.5, object("b", true)), "none", List.of(), "tags", Map.of(), "c", GoJson.NULL);

    @Test
    void theLayoutIsThatOfMarshalIndent() {
        assertEquals("""
                {
                  "a": [
                    1,
                    0.5,
                    {
                      "b": true
                    }
                  ],
                  "none": [],
                  "tags": {},
                  "c": null
                }""", GoJson.show(NESTED));
    }

    @Test
    void aLineHasBlanksOnlyBehindColonsAndCommas() {
        assertEquals("{\"a\": [1, 0.5, {\"b\": true}], \"none\": [], \"tags\": {}, \"c\": null}", GoJson.line(NESTED));
    }

    @Test
    void namesAndValuesEscapeHtmlAndWhatCommandsATerminal() {
        String text = "\"\\/<>&\n\r\t\b\f\u001b\u007f\u009b\u2028\u202e\u2066é😀";
        String shown =
                "\"\\\"\\\\/\\u003c\\u003e\\u0026\\n\\r\\t\\u0008\\u000c\\u001b\\u007f\\u009b\\u2028\\u202e\\u2066é😀\"";
        assertEquals("{" + shown + ": " + shown + "}", GoJson.line(Map.of(text, text)));
    }

    @Test
    void anyOtherValueIsPrintedAsItsText() {
        assertEquals("\"PT1S\"", GoJson.show(Duration.ofSeconds(1)));
    }
}
