package dev.hearsay.sim.cluster;

import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A process that continued its predecessor's entry would save memory, and fail this test. */
class CounterClearTest {
    @Test
    void aConcurrentAdditionDoesNotBringBackTheClearedCountsOfEndedProcesses() {
        var clusters = SimulatedClusters.of(3).seeds(0, 1).together().start();
        clusters.cluster(2).state().counter("visits").add(100).join();
        clusters.terminate(2).join();
        clusters.restart(2).ready().join();
        var visits = clusters.isolate(2).cluster(0).state().counter("visits");

        visits.clear().join();
        clusters.cluster(2).state().counter("visits").add(3).join();
        clusters.heal().run(ofMinutes(1));

        assertEquals(3, visits.value());
    }
}
