package dev.hearsay.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.QueryRequest;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeadConnectionTest implements OneSeed {
    /** Among 40 members, the next probe of that peer is far away. */
    @Test
    void deadConnectionForPacketsIsReplacedWithinFiveSeconds() {
        for (int size : new int[] {2, 3, 40}) {
            SimulatedClusters pool =
                    SimulatedClusters.of(size).seed(seed()).together().start();
            pool.simulation().tcp().enable(false);
            pool.cluster(1).onQuery("who", query -> {
                var _ = query.respond(new byte[1]);
            });
            assertTrue(isAnswered(pool.run(Duration.ofSeconds(5))));
            assertTrue(pool.simulation().tcp().dropConnection(1, 0));
            assertFalse(isAnswered(pool));
            assertTrue(IntStream.range(0, 4).anyMatch(second -> isAnswered(pool)), "the dead connection stays in use");
        }
    }

    @Test
    void workingConnectionsAreKept() {
        Simulation sim = SimulatedClusters.of(5).seed(seed()).together().start().simulation();
        sim.tcp().enable(false);
        // Until the members agree on their lineage, they exchange whole lists over new connections.
        long before = sim.run(Duration.ofMinutes(5)).tcp().dials();
        long dials = sim.run(Duration.ofMinutes(1)).tcp().dials() - before;
        assertEquals(0, dials);
    }

    private static boolean isAnswered(SimulatedClusters pool) {
        var result = pool.cluster(0).query(QueryRequest.named("who").withTimeout(Duration.ofMillis(900)));
        return !pool.run(Duration.ofSeconds(1))
                .await(result, Duration.ZERO)
                .answers()
                .isEmpty();
    }
}
