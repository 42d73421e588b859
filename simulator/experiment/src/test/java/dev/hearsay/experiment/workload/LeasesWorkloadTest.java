package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workload of leases and claims, under what operators and networks do. */
@Tag("slow")
class LeasesWorkloadTest {
    private static Optional<?> violation(int seed, String keys, String faults) {
        String text = """
                name: leases
                duration: 8m
                cluster: {members: 4, start: join}
                workload: {leases: {%s}}
                faults:
                %s""".formatted(keys, faults);
        return ScenarioRun.run(ScenarioFile.read("leases", text), seed, Progress.SILENT)
                .violation();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hold: 10s", "max_term_seconds: 30", "strays: 1"})
    void noPromiseIsBroken(String keys) {
        assertEquals(Optional.empty(), violation(1, keys, """
                - {at: 10s, for: 20s, rolling-restart: {who: all, at-once: 2, every: 10s, down: 4s, leave: true}}
                - {at: 60s, for: 70s, partition: {between: n0..n1}}
                - {at: 140s, for: 7s, every: 20s, times: 3, pause: n3}
                - {at: 200s, for: 1s, crash: all}
                """));
    }

    @Test
    void theCheckerNoticesClocksThatBreakTheAssumption() {
        String faults = """
                - {at: 10s, for: 400s, drift: {who: n3, by: -50 %}}
                - {at: 20s, for: 6s, every: 25s, times: 15, partition: {between: n3}}
                """;
        String found = IntStream.rangeClosed(1, 10)
                .mapToObj(seed -> violation(seed, "hold: 10m", faults))
                .filter(Optional::isPresent)
                .findFirst()
                .toString();
        assertTrue(found.contains("it has got the lease that n3 holds"), found);
    }
}
