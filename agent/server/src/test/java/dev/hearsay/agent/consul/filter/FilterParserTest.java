package dev.hearsay.agent.consul.filter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterParserTest {
    record Probe(String status) {}

    record Entry(String name, int port, List<String> tags, Map<String, String> meta, List<Probe> checks) {}

    private static final Entry ENTRY = new Entry(
            "web",
            80,
            List.of("notes", "a\"b"),
            Map.of("app.version", "1.5"),
            List.of(new Probe("passing"), new Probe("warning")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name==web and Port == "80"                | true
            Name != `web`                             | false
            notes in Tags and "a\\"b" in Tags         | true
            Tags not contains note                    | true
            "app.version" not in Meta                 | false
            Meta["app.version"] == 1.5                | true
            Meta.absent != x and Meta.absent is empty | true
            Meta.no == "" or Meta.no matches ".*"     | false
            Tags is not empty and we in Name          | true
            Name matches "^w.b$"                      | true
            Checks.Status != passing                  | true
            not Checks.Status == passing              | false
            Port == 80 or Port == 1 and Name == x     | true
            (Port == 80 or Port == 1) and Name == x   | false
            """)
    void aFilterSelects(String filter, boolean selected) {
        assertEquals(selected, FilterParser.parse(filter, Entry.class).test(ENTRY));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name == web        | one of Checks, Meta, Name, Port, Tags
            Name.Bytes == 1    | is not valid
            Port == x          | Failed to coerce
            Tags == x          | Invalid match operator
            Name = web         | at character 6
            Name == "web       | a closing "
            (Name == web       | expected )
            Name == web Port   | or the end
            Name matches "("   | missing closing )
            """)
    void aMistakeIsNamed(String filter, String words) {
        String message = assertThrows(IllegalArgumentException.class, () -> FilterParser.parse(filter, Entry.class))
                .getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    void nestingIsBounded() {
        String message = assertThrows(
                        IllegalArgumentException.class, () -> FilterParser.parse("(".repeat(8000), Entry.class))
                .getMessage();
        assertTrue(message.contains("levels of nesting"), message);
    }
}
