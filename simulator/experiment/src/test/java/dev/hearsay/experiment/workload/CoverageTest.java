package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.fuzz.Fuzzer;
import dev.hearsay.experiment.fuzz.RandomScenario;
import dev.hearsay.experiment.fuzz.SimulatorRunner;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the checkers switched on. A wider excuse lowers a promise's share, and fails this test. */
class CoverageTest {
    private static final int RUNS_OF_EACH_WORKLOAD = 16;

    @Tag("slow")
    @Test
    void eachWorkloadPassesAndEachPromiseKeepsItsFloor() throws Exception {
        Coverage coverage = new Coverage();
        for (String workload : RandomScenario.workloads()) {
            for (int place = 0; place < RUNS_OF_EACH_WORKLOAD; place++) {
                // A single overload excuses more checks than all other faults, and would hide a wider excuse.
                String text = RandomScenario.textWithoutOverload(Fuzzer.number(1, place), 7, List.of(workload));
                Scenario scenario = ScenarioFile.read(workload, text);
                assertEquals(
                        Optional.empty(),
                        new SimulatorRunner()
                                .run(scenario, scenario.seed(), coverage)
                                .failure(),
                        workload + " " + place);
            }
        }

        Properties floors = new Properties();
        try (InputStream in = CoverageTest.class.getResourceAsStream("floors.properties")) {
            floors.load(in);
        }
        List<String> below = Arrays.stream(Promise.values())
                .filter(promise ->
                        coverage.percentChecked(promise) < Integer.parseInt(floors.getProperty(promise.name(), "100")))
                .map(promise -> promise + "=" + coverage.percentChecked(promise))
                .toList();
        assertEquals(List.of(), below, String.join("\n", coverage.table()));
    }

    @Test
    void theManualExplainsEachExcuse() throws IOException {
        String page = Files.readString(Path.of("../../tests/README.md"));
        for (Excuse excuse : Excuse.values()) {
            assertTrue(excuse == Excuse.NONE || page.contains("\n| " + excuse.text() + " | "), excuse::text);
        }
    }

    @Test
    void theTableHasTheShareAndTheCommonestExcuseFirst() {
        Coverage coverage = new Coverage();
        List.of(Excuse.NONE, Excuse.SPLIT, Excuse.POOR_NETWORK, Excuse.POOR_NETWORK)
                .forEach(excuse -> coverage.count(Promise.CALL_SUCCEEDS, excuse));
        assertEquals(
                "a call succeeds|progress|1|3|25 %|poor network 2; split 1",
                coverage.table().get(1).replaceAll("  +", "|"));
    }
}
