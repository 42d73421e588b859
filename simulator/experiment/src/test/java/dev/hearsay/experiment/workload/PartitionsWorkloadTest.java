package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of partitions hold through a deployment and the faults that once broke them. */
class PartitionsWorkloadTest {
    private static String yaml(String settings) {
        return """
            name: partitions
            duration: 12m
            cluster: {members: 4, start: join}
            faults:
              - {at: 10s, for: 20s, rolling-restart: {who: all, at-once: 2, every: 10s, down: 4s, leave: true}}
              - {at: 90s, for: 7s, partition: {between: n2}}
              - {at: 130s, for: 7s, every: 20s, times: 3, pause: n3}
              - {at: 200s, for: 150s, cut-link: {between: n0, and: n1}}
              - {at: 210s, for: 150s, crash: n2}
              - {at: 359s, for: 3s, reject-tasks: n0..n1}
            workload:
              partitions: %s
            """.formatted(settings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{close-first: true}", "{service: true, bystander: true}", "{bystander: true}"})
    void noPromiseIsBroken(String settings) {
        var scenario = ScenarioFile.read("partitions", yaml(settings));
        assertEquals(
                Optional.empty(), ScenarioRun.run(scenario, 1, Progress.SILENT).violation());
    }
}
