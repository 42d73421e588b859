package dev.hearsay.experiment.survivable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.fuzz.Fuzzer;
import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Pace;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class SurvivableRunTest {
    private static final SwitchedOff OFF = SwitchedOff.listed();
    private static final List<Script> SCRIPTS = LongStream.range(0, 2_000)
            .mapToObj(place -> RandomScript.draw(Fuzzer.number(1, place), OFF))
            .toList();

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void faultMeetsEveryActionDespiteLimitsAndSwitchedOffCases(Fault.Kind kind) {
        List<Action> met = SCRIPTS.stream()
                .filter(script -> script.hasFault(kind) && script.partitions() > 0)
                .map(script -> script.steps().get(script.fault().step()).action())
                .toList();
        assertTrue(met.containsAll(List.of(Action.values())), met::toString);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "KILL", "PAUSE"})
    void runWithSlowCallbacksPassesAndRepeatsExactly(Fault.Kind kind) {
        Script slow = SCRIPTS.stream()
                .filter(script -> script.hasFault(kind)
                        && script.partitions() == 8
                        && !script.pace().equals(Pace.INSTANT))
                .findFirst()
                .orElseThrow();
        SurvivableRun.Result result = SurvivableRun.run(slow);
        assertEquals(Optional.empty(), result.violation(), result::history);
        assertEquals(result, SurvivableRun.run(slow));
    }
}
