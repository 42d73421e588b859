package dev.hearsay.node.flow;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that has left no longer counts among the live ones, but may still have mail for them. */
class LeaveDuringFlowTest {
    @Seeded(2)
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aMemberMailsItsLastEventsToABusyOne(int members, RandomSeeds seeds) {
        for (long seed : seeds) {
            try (SimulatedClusters sim =
                    SimulatedClusters.of(members).seed(seed).together().start()) {
                sim.simulation().slow(1, ofMillis(10));
                for (int event = 0; event < 500; event++) {
                    var _ = sim.cluster(0).event("tick", new byte[8], false);
                    sim.run(ofMillis(2));
                }
                var shutdown = sim.cluster(0).shutdown();
                for (int event = 0; event < 15_000 && !shutdown.isDone(); event++) {
                    var _ = sim.cluster(0).event("tick", new byte[8], false);
                    sim.run(ofMillis(2));
                }

                assertFalse(sim.await(shutdown, ofSeconds(30)).lostData());
            }
        }
    }
}
