package dev.hearsay.experiment.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.report.TextSummary;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which faults excuse a failure report about a running member, and what a result says that it has not checked. */
class ExcusesTest {
    private static RunResult run(String faults) {
        String text = """
                name: excuses
                duration: 80s
                cluster: {members: 6}
                faults: [%s]
                expect: {false-failures: 0}
                """.formatted(faults);
        return ScenarioRun.run(ScenarioFile.read("excuses", text), 1, Progress.SILENT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{at: 5s, for: 1m, pauses: {every: 20s, shortest: 12s, longest: 15s}}",
                "{at: 5s, for: 1m, degrade: {who: all, in: 90 %, out: 90 %}}",
                "{at: 5s, for: 1m, network: {loss: 99 %}}",
                "{at: 5s, for: 1m, slow: {who: all, by: 1ms}}, {at: 10s, for: 30s, pause: n1}",
                "{at: 5s, for: 1m, degrade: {who: n0..n2, in: 90 %}}, {at: 5s, for: 1m, degrade: {who: n3..n5, out: 95 %}}",
                "{at: 1s, crash: n5}, {at: 5s, for: 1m, degrade: {who: n0..n4, in: 90 %, out: 90 %}}"
            })
    void anImpairmentOfEverybodyExcusesNobody(String faults) {
        RunResult result = run(faults);
        assertFalse(result.passed(), result.metrics()::toString);
        assertEquals(0, result.metrics().get("excused-failures"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{at: 5s, for: 40s, pause: n1}",
                "{at: 5s, for: 40s, partition: {between: n0..n2}}",
                "{at: 5s, for: 40s, partition: {between: n0..n2}}, {at: 1s, slow: {who: all, by: 1ms}}"
            })
    void aSplitOrAnImpairmentOfSomeExcusesAndTheResultSaysSo(String faults) {
        RunResult result = run(faults);
        assertTrue(result.passed(), result.metrics()::toString);
        List<String> lines = TextSummary.lines(result, false);
        String after = lines.get(lines.indexOf("As expected.") + 1);
        assertTrue(after.matches("Excused: \\d+ failure reports about running members .*"), after);
    }

    @ParameterizedTest
    @CsvSource({"1m, true", "7m, false"})
    void aResultSaysThatItHasSkippedTheFinalRound(String duration, boolean skipped) {
        String text = """
                name: short
                duration: %s
                cluster: {members: 2}
                faults: [{at: 5s, for: 20s, partition: {between: n1}}]
                workload: {requests: {}, until: 30s}
                """.formatted(duration);
        RunResult result = ScenarioRun.run(ScenarioFile.read("short", text), 1, Progress.SILENT);
        String summary = String.join("\n", TextSummary.lines(result, false));
        assertEquals(skipped, summary.contains("Skipped: the workloads' final round"), summary);
        assertTrue(summary.contains("checks of guarantees that a fault had suspended."), summary);
    }
}
