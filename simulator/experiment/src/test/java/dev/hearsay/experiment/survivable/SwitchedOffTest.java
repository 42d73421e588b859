package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.fuzz.Fuzzer;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SwitchedOffTest {
    private static final int MAX_DRAWS = 100_000;
    private static final int MAX_RUNS = 200;

    @Test
    void listAndConditionsNameTheSameCases() {
        assertEquals(
                OpenCase.ALL.stream().map(OpenCase::key).toList(),
                SwitchedOff.listed().names());
    }

    @Test
    void caseIsDrawnOnlyWhenSwitchedOn() {
        OpenCase sharded = new OpenCase("sharded", "", script -> script.partitions() > 0);
        SwitchedOff off = new SwitchedOff(List.of(sharded));
        assertTrue(scripts(off).limit(MAX_RUNS).noneMatch(sharded::appliesTo));
        assertTrue(scripts(off.except(List.of("sharded"))).anyMatch(sharded::appliesTo));
    }

    @Test
    void everyListedCaseStillFails() {
        for (OpenCase open : OpenCase.ALL) {
            boolean fails = scripts(SwitchedOff.listed().except(List.of(open.key())))
                    .filter(open::appliesTo)
                    .limit(MAX_RUNS)
                    .anyMatch(script ->
                            SurvivableRun.run(script).violation().orElse("").contains(open.symptom()));
            assertTrue(fails, open.key() + " no longer fails: delete it from switched-off.txt and OpenCase");
        }
    }

    private static Stream<Script> scripts(SwitchedOff off) {
        return LongStream.range(0, MAX_DRAWS).mapToObj(place -> RandomScript.draw(Fuzzer.number(1, place), off));
    }
}
