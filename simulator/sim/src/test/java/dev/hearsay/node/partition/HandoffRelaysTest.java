package dev.hearsay.node.partition;

import static java.time.Duration.ofSeconds;

import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A link is cut between members without tunnels, as in a cluster whose certificates bind names. */
class HandoffRelaysTest implements OneSeed {
    /** Bit 0 stands for the relay, bit 1 for the member that leaves, and bit 2 for the one behind the cut. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7})
    void leaveHandsOverAcrossACutWhicheverMembersLackTunnels(long without) {
        assertHandsOver(
                LinkAccess.withoutTunnels(SimulatedClusters.of(3).seed(seed()), node -> (without >> node & 1) == 1));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7})
    void leaveHandsOverAcrossACutWhicheverMembersBindNames(long bound) {
        assertHandsOver(LinkAccess.bindNames(SimulatedClusters.of(3).seed(seed()), node -> (bound >> node & 1) == 1));
    }

    private static void assertHandsOver(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder).begin(3);
        shards.maps.remove(1);
        shards.clusters.await(shards.clusters.cutLink(1, 2).cluster(1).leave(), ofSeconds(14));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }
}
