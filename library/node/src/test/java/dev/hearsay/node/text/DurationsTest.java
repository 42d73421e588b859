package dev.hearsay.node.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({
        "500ms, PT0.5S", "1m30s, PT90S", "1.5h, PT90M", ".5s, PT0.5S", "5.s, PT5S", "7ns, PT0.000000007S",
        "3us, PT0.000003S", "3µs, PT0.000003S", "2min, PT2M", "30 s, PT30S", "1d12h, PT36H", "0.1s0.2s, PT0.3S"
    })
    void theSpellingsOfFlagsAndOfScenariosAreRead(String text, Duration expected) {
        assertEquals(expected, Durations.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "-1s", "1s ", "1m 30s", "1x", "1e3s", "1S", "2562048h"})
    void otherTextsAreNoDurations(String text) {
        assertEquals(Optional.empty(), Durations.read(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0s", "00.0ms"})
    void zeroIsReadButIsNotAboveZero(String text) {
        assertTrue(Durations.isZero(text));
        assertThrows(IllegalArgumentException.class, () -> Durations.parse(text));
    }

    @Test
    void anEndlessNumberIsRefusedUnread() {
        assertEquals(Optional.empty(), Durations.read("0." + "1".repeat(100_000) + "s"));
    }
}
