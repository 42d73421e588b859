package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.junit.SimulatedTest;

class StartTogetherTest {
    @SimulatedTest(nodes = 20, seeds = 20)
    void membersThatJoinOneSeedAtOnceListEachOtherWithoutWaitingForGossip(SimulatedClustersBuilder builder) {
        SimulatedClusters pool = builder.start();
        for (int node = 1; node < pool.size(); node++) {
            var unused = pool.cluster(node).join("n0");
            pool.run(ofMillis(3));
        }
        pool.run(ofMillis(20));
        pool.clusters().forEach(cluster -> assertEquals(20, cluster.members().size()));
    }
}
