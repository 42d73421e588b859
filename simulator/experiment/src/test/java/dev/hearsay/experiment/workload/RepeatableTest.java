package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A finding is of use only if its seed repeats it. */
@Tag("slow")
class RepeatableTest {
    static Stream<String> workloads() {
        return Workloads.ALL.stream().map(WorkloadType::key);
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void aSeedGivesTheSameTrace(String workload) {
        Scenario scenario = ScenarioFile.read("twice", """
                name: twice
                duration: 150s
                cluster: {members: 3, start: join}
                faults:
                  - {at: 5s, for: 2s, crash: n1}
                workload:
                  %s: {}
                  until: 15s
                """.formatted(workload));
        assertEquals(
                ScenarioRun.run(scenario, 1, Progress.SILENT).traceHash(),
                ScenarioRun.run(scenario, 1, Progress.SILENT).traceHash());
    }
}
