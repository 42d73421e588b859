package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.experiment.run.Progress;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios in which the fuzzer has found a fault of shared state. */
@Tag("slow")
class SharedDataFindingsTest {
    private static void holds(String scenario, long... seeds) {
        for (long seed : seeds) {
            assertEquals(
                    Optional.empty(),
                    ScenarioRun.run(ScenarioFile.read("finding", scenario), seed, Progress.SILENT)
                            .violation());
        }
    }

    @Test
    void two_workloads_keep_their_counters_apart() {
        holds("""
                name: two-kinds-of-counters
                duration: 60s
                cluster: {members: 2}
                workload:
                  shared-data: {writes: 30}
                  counters: {every: 1s}
                  until: 31s
                """, 1);
    }

    @Test
    void a_write_right_after_the_clock_was_set_back_stands() {
        holds("""
                name: clock-set-back
                duration: 400s
                cluster: {members: 3, start: join}
                faults:
                  - {at: 10s, for: 20s, set-clock: {who: n0, by: 515s}}
                workload:
                  shared-data: {writes: 600}
                  until: 35s
                """, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
    }

    @Test
    void a_restamped_write_stands_against_an_earlier_one_that_others_took_meanwhile() {
        holds("""
                name: restamped-below-its-predecessor
                duration: 1206s
                cluster: {members: 4}
                faults:
                  - {at: 11s, for: 116s, scale: {to: 2}}
                  - {at: 143573ms, for: 54s, set-clock: {who: n3, by: 101s}}
                workload:
                  services: {every: 4155ms, instances: 10}
                  until: 228s
                """, 1);
    }

    @Test
    void what_was_written_alone_spreads_although_the_seeds_have_left() {
        holds("""
                name: seeds-have-left
                duration: 900s
                cluster: {members: 7, start: join}
                config: {protocolPeriod: 60s, gossipInterval: 30s, leaveTimeout: 300s, state: {exchange: 60s}}
                faults:
                  - {at: 200s, for: 1349ms, full-restart: {leave: true, apart: 1ms}}
                workload:
                  shared-data: {writes: 20}
                  until: 400s
                """, LongStream.rangeClosed(1, 60).toArray());
    }
}
