package dev.hearsay.experiment.fuzz;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.experiment.workload.WorkloadType;
import dev.hearsay.experiment.workload.Workloads;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RandomFleetTest {
    @Test
    void eachWorkloadGetsFleetsWithinTheLimitOfMachines() {
        for (WorkloadType workload : Workloads.ALL) {
            LongStream.range(0, 1000)
                    .filter(number -> RandomFleet.isDrawn(number, 60))
                    .limit(5)
                    .forEach(number -> {
                        String text = RandomScenario.text(number, 60, List.of(workload.key()));
                        int machines =
                                ScenarioFile.read("random", text).members().count();
                        assertTrue(machines > 30 && machines <= 60, text);
                    });
        }
    }

    @Test
    void onlyASearchWithRoomForFleetsHasThem() {
        assertTrue(LongStream.range(0, 100).anyMatch(number -> RandomFleet.isDrawn(number, 60)));
        assertFalse(LongStream.range(0, 100).anyMatch(number -> RandomFleet.isDrawn(number, 59)));
    }
}
