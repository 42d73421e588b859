package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** HCL's syntax. In the tables, ¶ is a line feed. */
class HclTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            ''                                   | {}
            a = 1 b = -2, c = 0x1F d = 1.5e2     | {"a":1,"b":-2,"c":31,"d":150.0}
            "a b" = true rack-id.x = false       | {"a b":true,"rack-id.x":false}
            a { b = "c" } d = { e = [] }         | {"a":{"b":"c"},"d":{"e":[]}}
            a "b" c { d = 1 }                    | {"a":{"b":{"c":{"d":1}}}}
            a = [ "b",¶ { c = 1 }, ]             | {"a":["b",{"c":1}]}
            '# x¶a /* y¶ */ = // z¶ "#b//c"'     | {"a":"#b//c"}
            a = "\\t\\"\\\\\\u00e9\\xc3\\xa9\\101"  | {"a":"\\t\\"\\\\ééA"}
            a = "${f("b")} {{ c }} $d"           | {"a":"${f(\\"b\\")} {{ c }} $d"}
            a = <<E¶ b "c"¶¶E¶d = 1              | {"a":" b \\"c\\"\\n\\n","d":1}
            a = <<-E¶   b¶  c¶  E                | {"a":" b\\nc\\n"}
            {"a": 1}                             | {"a":1}
            """)
    void isTranslated(String hcl, String json) throws Exception {
        assertEquals(JSON.readTree(json), JSON.readTree(Hcl.toJson(hcl.replace("¶", "\n"))));
        assertEquals(JSON.readTree(json), JSON.readTree(Hcl.toJson(hcl.replace("¶", "\r\n"))));
    }

    @Test
    void keysKeepTheirLines() throws Exception {
        String json = Hcl.toJson("/*\n*/ a = <<E\nb\nE\n\nc {\n  d = 1\n}");
        assertEquals("{\n\"a\":\"b\\n\"\n\n\n\n,\"c\":{\n\"d\":1\n}}", json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            a = 1¶b {¶c = 1¶      | 2 | ends before the }
            a = [1,¶2             | 1 | ends before the ]
            a = [1¶2]             | 1 | expected a comma
            a = 1¶b = secret¶c=1  | 2 | double quotes
            a = “secret”          | 1 | straight double quotes
            a =¶                  | 1 | expected a value
            ¶a = "secret¶b = "c"  | 2 | ends on its line
            a = "C:\\data"        | 1 | write a backslash as
            a = "${b"             | 1 | has no }
            a: 1                  | 1 | expected = or {
            a "secret"¶b = 1      | 1 | expected = or {
            a = 1¶}               | 2 | closes nothing
            a = 0100              | 1 | octal
            a = 10s               | 1 | double quotes
            ¶a = <<E¶secret       | 2 | write E on a line
            ¶/*/ a = 1            | 2 | has no */
            """)
    void aMistakeHasItsLineAndRepeatsNoValue(String hcl, int line, String advice) {
        Hcl.SyntaxException e = assertThrows(Hcl.SyntaxException.class, () -> Hcl.toJson(hcl.replace("¶", "\n")));
        String message = String.valueOf(e.getMessage());
        assertEquals(line, e.line);
        assertTrue(message.contains(advice), message);
        assertFalse(message.contains("secret"), message);
    }

    @Test
    void deepNestingIsRefused() {
        assertThrows(Hcl.SyntaxException.class, () -> Hcl.toJson("a = " + "[".repeat(100_000)));
        assertThrows(Hcl.SyntaxException.class, () -> Hcl.toJson("a {".repeat(100_000)));
    }

    @Test
    void aDamagedFileGivesJsonOrAMessage() throws IOException {
        String whole = "a \"l\" { b = [1, 0x2, \"\\u00e9${c}\"] /* d */ }\ne = <<-F\n g\n F\nh = true # i\n";
        Random random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            StringBuilder text = new StringBuilder(whole);
            text.setCharAt(1 + random.nextInt(whole.length() - 1), whole.charAt(random.nextInt(whole.length())));
            text.deleteCharAt(1 + random.nextInt(whole.length() - 1));
            try {
                assertTrue(JSON.readTree(Hcl.toJson(text.toString())).isObject(), text::toString);
            } catch (Hcl.SyntaxException e) {
                assertTrue(e.line >= 1 && e.line <= 6, text::toString);
            }
        }
    }
}
