package dev.hearsay.experiment.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioException;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios that run the library. */
class LibraryScenarioTest {
    private static Scenario scenario(String fault, String workload) {
        return ScenarioFile.read("s.yaml", """
                name: s
                duration: 3m
                cluster: {members: 4, start: join, stores: all}
                faults: [%s]
                workload: {%s}
                """.formatted(fault, workload));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "for: 1m, rolling-restart: {at-once: 2, every: 30s, down: 20s} | 2 2 4",
                "for: 30s, full-restart: {apart: 20s}                          | 0 1 4",
                "for: 1m, scale: {to: 1}                                       | 1 1 4",
                "scale: {to: 0, leave: false}                                  | 0 0 0",
                "for: 30s, replace: n1..n2                                     | 2 4 4",
                "for: 30s, restore: {who: n1, copied-at: 5s}                   | 3 4 4",
                "for: 30s, job: n3                                             | 4 3 3"
            })
    void an_action_stops_and_starts_processes(String action, String runningAfter25And55And150Seconds) {
        RunResult result =
                ScenarioRun.run(scenario("{at: 10s, " + action + "}", "shared-data: {}"), 1, Progress.SILENT);
        assertTrue(result.passed(), result.violation()::toString);
        List<Double> up = result.series().get("members-up").values();
        assertEquals(
                runningAfter25And55And150Seconds,
                up.get(24).intValue() + " " + up.get(54).intValue() + " "
                        + up.get(149).intValue());
    }

    @Test
    void a_process_that_does_not_stop_in_time_is_killed_and_no_longer_asked() {
        Scenario scenario = ScenarioFile.read("s.yaml", """
                name: s
                duration: 5m
                cluster: {members: 3}
                faults:
                  - {at: 10s, for: 200s, pause: n0}
                  - {at: 11s, leave: n0}
                  - {at: 250s, crash: n1}
                workload: {member-events: {}}
                """);
        RunResult result = ScenarioRun.run(scenario, 1, Progress.SILENT);
        assertTrue(result.passed(), result.violation()::toString);
        List<Double> up = result.series().get("members-up").values();
        assertEquals(List.of(3.0, 2.0, 1.0), List.of(up.get(99), up.get(199), up.get(279)));
    }

    @Test
    void a_run_repeats_and_replays_with_the_same_hash() {
        Scenario scenario =
                scenario("{at: 10s, for: 1m, rolling-restart: {every: 9s, replace: true}}", "shared-data: {burst: 50}");
        RunResult result = ScenarioRun.run(scenario, 3, Progress.SILENT);
        assertEquals(result, ScenarioRun.run(scenario, 3, Progress.SILENT));

        List<String> lines = new ArrayList<>();
        TraceOptions options = new TraceOptions(Duration.ofSeconds(9), scenario.duration(), List.of(0));
        assertEquals(
                result.traceHash(),
                ScenarioRun.replay(scenario, 3, options, lines::add).traceHash());
        assertTrue(lines.stream().anyMatch(line -> line.endsWith("n0 ** leave")));
    }

    @Test
    void the_model_reports_members_that_have_had_no_time_to_converge() {
        Scenario scenario = scenario("{at: 1s, for: 178999ms, partition: {between: n0}}", "shared-data: {}");
        RunResult result = ScenarioRun.run(scenario, 1, Progress.SILENT);
        assertFalse(result.passed());
        assertTrue(result.violation().orElseThrow().contains("lacks a write that another member reads"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{at: 10s, pause: n0}                                  | shared-data: {}          | needs 'for', because workloads",
                "{at: 10s, for: 170s, pause: n0}                       | shared-data: {}          | duration: must be longer than 3m",
                "{at: 10s, for: 1s, restore: {who: n0, copied-at: 1m}} | shared-data: {}          | 'copied-at' must be before 'at'",
                "{at: 10s, set-clock: {who: n0, by: soon}}             | shared-data: {}          | by: 'soon': must be a duration",
                "{at: 10s, crash: n0}                                  | shared-data: {write: 1}  | is 'writes' meant?",
                "{at: 10s, crash: n0}                                  | shared-date: {}          | is 'shared-data' meant?",
                "{at: 10s, crash: n0}                                  | until: 1m                | has no effect"
            })
    void a_mistake_is_reported_before_the_run(String fault, String workload, String expected) {
        String message = assertThrows(ScenarioException.class, () -> scenario(fault, workload))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }
}
