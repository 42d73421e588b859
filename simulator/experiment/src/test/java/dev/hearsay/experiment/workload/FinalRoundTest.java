package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a run demands progress. Calls fail during the split of each scenario. */
class FinalRoundTest {
    private final Coverage coverage = new Coverage();

    private String violation(String duration) {
        String text = """
                name: split
                duration: %s
                cluster: {members: 2}
                faults: [{at: 5s, for: 20s, partition: {between: n1}}]
                workload: {requests: {}, until: 30s}
                """.formatted(duration);
        return ScenarioRun.run(ScenarioFile.read("split", text), 1, Progress.SILENT, coverage)
                .violation()
                .orElse("");
    }

    @Test
    void recoveredClusterOwesEveryCall() {
        assertEquals("", violation("7m"));
        assertEquals(100, coverage.percentChecked(Promise.CALL_SUCCEEDS));
    }

    @Test
    void shortRunHasNoFinalRound() {
        assertEquals("", violation("6m"));
        assertEquals(0, coverage.percentChecked(Promise.CALL_SUCCEEDS));
    }

    @Test
    void demandedPromiseIsCheckedDuringAFault() {
        coverage.demand(Promise.CALL_SUCCEEDS, Duration.ofSeconds(6));
        String violation = violation("7m");
        assertTrue(violation.contains("a call between sound members fails"), violation);
    }
}
