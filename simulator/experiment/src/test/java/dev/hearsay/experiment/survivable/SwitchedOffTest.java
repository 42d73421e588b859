package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.fuzz.Fuzzer;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class SwitchedOffTest {
    private static final int MAX_DRAWS = 100_000;
    private static final int MAX_RUNS = 200;

    /** Runs of cases that fail too rarely for a search. */
    private static final long[] RARE_FAILURES = {Fuzzer.number(448_274_491, 2_944), Fuzzer.number(448_274_491, 2_671)};

    @Test
    void listAndConditionsNameTheSameCases() {
        assertEquals(
                Stream.of(OpenCase.values()).map(OpenCase::key).toList(),
                SwitchedOff.listed().names());
    }

    @ParameterizedTest
    @EnumSource
    void caseStillFails(OpenCase open) {
        SwitchedOff others = SwitchedOff.listed().except(List.of(open.key()));
        boolean fails = LongStream.concat(
                        LongStream.of(RARE_FAILURES),
                        LongStream.range(0, MAX_DRAWS).map(place -> Fuzzer.number(1, place)))
                .mapToObj(number -> RandomScript.draw(number, others))
                .filter(open::appliesTo)
                .limit(MAX_RUNS)
                .anyMatch(script ->
                        SurvivableRun.run(script).violation().orElse("").contains(symptom(open)));
        assertTrue(fails, open.key() + " no longer fails: delete it from switched-off.txt and OpenCase");
    }

    private static String symptom(OpenCase open) {
        return switch (open) {
            case CLOSE_WITHOUT_LEAVE, SOLE_SEED_RESTART -> "an acknowledged write is lost";
            case PUBLISH_BEFORE_READY -> "is missing without notice";
            case OWN_CALLS_DURING_LEAVE -> "' is closed";
            case OUTAGE_DURING_REPLACEMENT -> "has two holders";
            case LOSSY_HANDOVER -> "has lost updates";
            case SLOW_LOADS -> "RequestTimeoutException";
            case CACHE_RESTART_SAME_NAME, CACHE_EVICTION_BATCH, CACHE_COLLECTORS_LEAVE -> "the cache was cleared";
        };
    }
}
