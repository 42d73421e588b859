package dev.hearsay.node.feature;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.wire.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VotersTest {
    @ParameterizedTest
    @CsvSource({"app, 5000, false", "app, 5001, true", "x, 5000, true"})
    void strayMustAnswerIfItVotesOrHasALongerTerm(String member, long termMillis, boolean mustAnswer) {
        Voters stray = Voters.parse(List.of("x")).withMaxTerm(Duration.ofMillis(termMillis));
        assertEquals(
                mustAnswer,
                Voters.parse(List.of("a,b,c")).needConsentOf(stray.announce(member, Tags.encode(Map.of()))));
    }
}
