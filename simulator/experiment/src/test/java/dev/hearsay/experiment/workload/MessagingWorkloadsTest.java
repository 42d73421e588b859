package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of members, requests, topics and services hold through a deployment and the faults that once broke them. */
class MessagingWorkloadsTest {
    private static String yaml(String workload) {
        return """
            name: messaging
            duration: 10m
            cluster: {members: 4, start: join}
            faults:
              - {at: 10s, for: 20s, rolling-restart: {who: all, at-once: 2, every: 10s, down: 4s, leave: true}}
              - {at: 100s, drop-connections: n1}
              - {at: 140s, for: 7s, partition: {between: n2}}
              - {at: 180s, for: 7s, every: 25s, times: 3, pause: n3}
            workload:
              %s
            """.formatted(workload);
    }

    @ParameterizedTest
    @ValueSource(strings = {"member-events: {}", "requests: {}", "topics: {}", "services: {announced-restarts: 50 %}"})
    void noPromiseIsBroken(String workload) {
        var scenario = ScenarioFile.read("messaging", yaml(workload));
        assertEquals(
                Optional.empty(), ScenarioRun.run(scenario, 1, Progress.SILENT).violation());
    }
}
