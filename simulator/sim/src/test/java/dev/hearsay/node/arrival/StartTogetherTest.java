package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.node.arrival.Deployment.Outcome;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.junit.SimulatedTest;
import java.util.stream.IntStream;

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

    @SimulatedTest(nodes = 64, seeds = 1)
    void latecomersToASlowBootstrapOpenFewLinks(SimulatedClustersBuilder builder) {
        Network slow = Network.lan().withLatency(Latency.uniform(ofMillis(25), ofMillis(100)));
        Deployment pool = new Deployment(builder.network(slow), Bootstrap.AUTO);
        for (int node = 0; node < 64; node++) {
            pool.start(node, "n0,n1,n2").clusters.run(ofMillis(50));
        }
        pool.timeUntilReady();
        for (int node = 48; node < 64; node++) {
            String links = pool.clusters.cluster(node).stats().get("hearsay.links_opened");
            assertTrue(Integer.parseInt(links) <= 10, "n" + node + " has opened " + links + " links");
        }
    }

    @SimulatedTest(nodes = 48, seeds = 1)
    void readyMemberThatCallsLateIsFoundAmongMoreNewcomersThanTheSampleHolds(SimulatedClustersBuilder builder) {
        Deployment pool = new Deployment(builder, Bootstrap.AUTO).form(2, "n0");
        pool.stop(0).clusters.pause(1);
        pool.start(0, "n0");
        IntStream.range(2, 48).forEach(node -> pool.start(node, "n0"));
        pool.after(1).clusters.resume(1);
        assertEquals(Outcome.READY, pool.outcome());
    }
}
