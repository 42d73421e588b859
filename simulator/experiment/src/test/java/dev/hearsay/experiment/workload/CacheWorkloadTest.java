package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cache's promises hold through a deployment, a long split and a wrong clock. */
class CacheWorkloadTest {
    private static String yaml(String keys) {
        return """
            name: cache
            duration: 8m
            cluster: {members: 3, start: join}
            faults:
              - {at: 10s, for: 20s, rolling-restart: {who: all, at-once: 1, every: 10s, down: 4s, leave: true}}
              - {at: 50s, for: 80s, partition: {between: n2}}
              - {at: 140s, for: 100s, set-clock: {who: n1, by: -5m}}
            workload:
              cache: %s
            """.formatted(keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{close-first: true}", "{regroup: true}"})
    void no_instance_returns_an_old_value(String keys) {
        var scenario = ScenarioFile.read("cache", yaml(keys));
        assertEquals(
                Optional.empty(), ScenarioRun.run(scenario, 1, Progress.SILENT).violation());
    }
}
