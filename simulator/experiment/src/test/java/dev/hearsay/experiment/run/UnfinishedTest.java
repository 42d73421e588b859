package dev.hearsay.experiment.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.report.TextSummary;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A measurement that has not ended counts as "at least so long", and passes no bound that it may yet miss. */
class UnfinishedTest {
    private static RunResult run(String text) {
        return ScenarioRun.run(
                ScenarioFile.read("s.yaml", "name: s\ncluster: {members: 8}\n" + text), 1, Progress.SILENT);
    }

    private static List<String> verdicts(RunResult result) {
        return result.verdicts().stream()
                .map(verdict -> verdict.met() ? "met" : verdict.seen())
                .toList();
    }

    @Test
    void unnoticedFailuresFailTheBoundsThatTheyMayMiss() {
        RunResult result = run("""
                duration: 60s
                config: {suspicionMult: 200}
                faults:
                  - {at: 5s, crash: n1..n2}
                  - {at: 20s, power-off: n5}
                expect:
                  detection-all.max: at most 30s
                  detection-first.max: at most 50s
                  detection-all.p50: at most 30s
                  detection-all.p99: at least 30s
                  undetected: 0
                """);
        String open = "at least 40 s, with 1 of 3 unfinished";
        assertEquals(List.of(open, open, "met", "met", "1"), verdicts(result));
        assertTrue(
                TextSummary.lines(result, false).stream().anyMatch(line -> line.matches("  detection-all .* ≥ 40 s")));
    }

    @Test
    void aRestartLeavesTheDetectionUnfinished() {
        assertEquals(List.of("at least 20 s, with 1 of 2 unfinished", "met"), verdicts(run("""
                duration: 60s
                config: {suspicionMult: 200}
                faults:
                  - {at: 5s, crash: n1}
                  - {at: 20s, for: 20s, power-off: n5}
                expect:
                  detection-all.max: at most 10s
                  undetected: 0
                """)));
    }

    @Test
    void aMemberThatAllHadGivenUpBeforeItsEndNeedsNoDetection() {
        assertEquals(List.of("met"), verdicts(run("""
                duration: 90s
                faults:
                  - {at: 5s, for: 70s, pause: n1}
                  - {at: 70s, crash: n1}
                expect:
                  undetected: 0
                """)));
    }

    @Test
    void eventsAndWritesThatNeverReachAllFailTheirBounds() {
        RunResult result = run("""
                duration: 30s
                faults:
                  - {at: 15s, partition: {between: n7}}
                workload:
                  events: {every: 10s, start: 10s, from: n0}
                  state: {every: 10s, start: 10s, from: n0}
                expect:
                  event-all.max: at most 5s
                  state-all.max: at most 5s
                  event-member.max: at most 5s
                  state-member.max: at most 5s
                  state-member.p50: at most 5s
                """);
        String all = "at least 10 s, with 1 of 2 unfinished";
        String member = "at least 10 s, with 1 of 14 unfinished";
        assertEquals(List.of(all, all, member, member, "met"), verdicts(result));
        assertEquals(15, result.metrics().get("agreement"));
        assertEquals(1, result.metrics().get("agreement.unfinished"));
    }

    @Test
    void statesThatWereEqualWhenAnEndlessSplitBeganHaveNotMerged() {
        RunResult result = run("""
                headline: Merged after {state-merge}.
                duration: 30s
                faults:
                  - {at: 5s, partition: {between: n0..n2}}
                workload:
                  state: {every: 1s, start: 10s, from: n0}
                expect:
                  state-merge: at most 1s
                """);
        assertEquals(List.of("at least 25 s, and they differ to the end"), verdicts(result));
        assertEquals(
                "A measurement has not finished: state-merge ≥ 25 s.",
                TextSummary.lines(result, false).get(0));
    }

    @Test
    void aFailedRunDoesNotClaimItsHeadline() {
        RunResult result = run("headline: All is well.\nduration: 5s\nexpect: {suspicions: 1}");
        assertTrue(TextSummary.lines(result, false).get(0).startsWith("s: "));
    }

    @Test
    void aTrueSuspicionIsNoFalseOne() {
        RunResult result = run("duration: 40s\nfaults: [{at: 5s, power-off: n5}]");
        assertEquals(7, result.metrics().get("suspicions"));
        assertEquals(0, result.metrics().get("false-suspicions"));
    }
}
