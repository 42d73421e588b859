package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** docs/reference/configuration.md has each setting of the agent, of the protocol and of shared state, as the code has it. */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/configuration.md");

    @Test
    void thePageAgreesWithTheCode() throws Exception {
        if (Boolean.getBoolean("docs.rewrite")) {
            Files.writeString(PAGE, ConfigurationPage.written(Files.readString(PAGE)));
        }
        assertEquals(
                List.of(),
                ConfigurationPage.problems(Files.readString(PAGE)),
                "-Ddocs.rewrite=true writes the table of the agent's settings");
    }

    @Test
    void theTableOfTheAgentIsWrittenFromItsSettings() throws IOException {
        String page = Files.readString(PAGE);
        String other = page.replaceAll("\n\\| `(retry_max_attempts|phi_window)` [^\n]*", "")
                .replace("| `tags` |", "| `tag` |");
        assertEquals(4, ConfigurationPage.problems(other).size());
        assertEquals(page, ConfigurationPage.written(other));
    }

    /** What the checker is for: each of these lies is found. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "| `retransmitMult` |; | `retransmitMul` |; retransmitMult is not on the page",
                "| `retransmitMult` |; | `retransmitMul` |; retransmitMul does not exist",
                "| 500ms, wan 3s, local 200ms |; | 500ms, wan 3s |; probeTimeout: the default is 500ms, wan 3s, local 200ms",
                "| 1 to 64 |; | 1 to 65 |; healthMax: 65 is in the range on the page, and refused",
                "| 512 to 65,507 |; | 513 to 65,507 |; packetBytes: 512 is not in the range on the page, and accepted",
                "| `ReconnectInterval` | 30s | 0 or more |; | x | 30s | above 0 |; reconnectInterval: 0 is not in the range",
                "| `retry_interval` | `-retry-interval` | `5s` |; | `retry_interval` | `-retry-interval` | `6s` |; missing: ",
                "| `retry_interval` | `-retry-interval` | `5s` |; | `retry_interval` | `-retry-interval` | `6s` |; not in the code: ",
                "| `graceNanos` | 1h |; | `graceNanos` | 2h |; graceNanos: the default is 3600000000000",
            })
    void aPageThatLiesIsFound(String truth, String lie, String problem) throws IOException {
        String page = Files.readString(PAGE);
        assertTrue(page.contains(truth), () -> "the page no longer says " + truth);
        List<String> problems = ConfigurationPage.problems(page.replace(truth, lie));
        assertTrue(problems.stream().anyMatch(p -> p.contains(problem)), () -> problem + " among " + problems);
    }
}
