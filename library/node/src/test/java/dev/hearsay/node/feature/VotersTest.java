package dev.hearsay.node.feature;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.wire.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VotersTest {
    @ParameterizedTest
    @ValueSource(strings = {"h1 h2 h3", "h1, h2 h3", "h1\th2", "h1\nh2"})
    void namesWithoutACommaBetweenThemAreRefused(String text) {
        String message = assertThrows(IllegalArgumentException.class, () -> Voters.parse(List.of(text)))
                .getMessage();
        assertTrue(message.endsWith("separate the names with commas"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"['a','b']", "['a', 'b']", "[\"a\"]", "[a, b]", "[]", "('a',)", "'a,b'", "a;b;c"})
    void aListInAnotherNotationIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> Voters.parse(List.of(text)));
        assertThrows(IllegalArgumentException.class, () -> Voters.parse(List.of(text.split(",", -1))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[::1]", "[::1],[::2]", "[::1]:1,[::1]:2", "web[1],web[2]", "o'hare", "eu;1,eu;2"})
    void aNameMayHaveBracketsQuotesAndSemicolons(String text) {
        assertEquals(text, String.join(",", Voters.parse(List.of(text)).names()));
    }

    @ParameterizedTest
    @CsvSource({"app, 5000, false", "app, 5001, true", "x, 5000, true"})
    void strayMustAnswerIfItVotesOrHasALongerTerm(String member, long termMillis, boolean mustAnswer) {
        Voters stray = Voters.parse(List.of("x")).withMaxTerm(Duration.ofMillis(termMillis));
        assertEquals(
                mustAnswer,
                Voters.parse(List.of("a,b,c")).needConsentOf(stray.announce(member, Tags.encode(Map.of()))));
    }
}
