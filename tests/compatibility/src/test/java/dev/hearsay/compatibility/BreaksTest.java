package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A break passes only if it is listed, and if the changelog tells users what to do. */
class BreaksTest {
    private static final String CHANGELOG = """
            # Changelog

            ## Unreleased

            ### Before you upgrade

            #### Everybody

            * **Set [`bind`](bind.html) on servers.** The default is loopback.

            ### Added

            * Colors.

            ## 1.0.0

            ### Before you upgrade

            * **Rename the file.**
            """;

    @Test
    void everyBreakHasItsUpgradeStep() throws IOException {
        Repository repository = Repository.here();
        Baseline.none(
                "No step of CHANGELOG.md, under \"## Unreleased\" and \"### Before you upgrade\", begins with these words of "
                        + Breaks.FILE + ":",
                Breaks.of(repository).missingSteps(repository.read("CHANGELOG.md"), Baseline.version(repository)));
    }

    @ParameterizedTest
    @CsvSource({"Set bind on servers, 0", "Set `bind`, 0", "STEP, 1", "Colors, 1", "Rename the file, 1"})
    void onlyAnUpgradeStepSinceTheLastReleaseCounts(String step, int missing) {
        Breaks breaks = new Breaks("settings: gone: key a => " + step);
        assertEquals(missing, breaks.missingSteps(CHANGELOG, "1.0.0").size());
    }

    @Test
    void anUnlistedBreakFailsWithTheLineThatListsIt() {
        List<String> differences = List.of("gone: default of bind: 0.0.0.0");
        String message = assertThrows(AssertionError.class, () -> new Breaks("").assertListed("settings", differences))
                .getMessage();
        Breaks pasted = new Breaks(message.substring(message.lastIndexOf('\n')));
        pasted.assertListed("settings", differences);
        assertThrows(AssertionError.class, () -> pasted.assertListed("commands", differences));
    }

    @Test
    void aListedBreakThatIsNoneFails() {
        Breaks breaks = new Breaks("http: gone: GET /a => Use /b");
        String message = assertThrows(AssertionError.class, () -> breaks.assertListed("http", List.of()))
                .getMessage();
        assertTrue(message.endsWith("http: gone: GET /a"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http: gone: GET /a", "http: gone: GET /a => ", "web: gone: GET /a => Use /b"})
    void aLineWithoutAStepOrAKnownPartIsRefused(String line) {
        assertThrows(IllegalArgumentException.class, () -> new Breaks(line));
    }
}
