package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.sim.Network;
import org.junit.jupiter.api.Test;

/** The order of calls discards no setting. */
class SimulatedClustersBuilderTest {
    @Test
    void lossAndNetworkCombineInBothOrders() {
        Network slow = Network.lan().withBandwidth(1_000_000);

        assertEquals(slow.withLoss(0.2), SimulatedClusters.of(1).loss(0.2).network(slow).network);
        assertEquals(slow.withLoss(0.2), SimulatedClusters.of(1).network(slow).loss(0.2).network);
    }
}
