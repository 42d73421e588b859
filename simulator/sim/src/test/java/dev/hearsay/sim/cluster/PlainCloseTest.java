package dev.hearsay.sim.cluster;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.sim.junit.SimulatedTest;
import java.time.Duration;
import java.util.List;

/** A {@code close()} after {@code start()} sends no leave message, but hands the partitions over within its 10 s. */
class PlainCloseTest {
    private static final Duration PROMISED = ofSeconds(10);

    private static ShutdownReport close(Shards shards, int node, Duration within) {
        Cluster cluster = shards.clusters.cluster(node);
        shards.maps.remove(node);
        cluster.close();
        return awaitReport(shards, cluster, within);
    }

    private static ShutdownReport awaitReport(Shards shards, Cluster cluster, Duration within) {
        shards.clusters.await(cluster.closed(), within);
        return cluster.gracefulLeave().report().orElseThrow();
    }

    @SimulatedTest(nodes = 4, seeds = 10)
    void membersThatCloseInTurnPassEveryStateOn(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder).begin(4);

        for (int node = 3; node > 0; node--) {
            assertFalse(close(shards, node, ofSeconds(1)).lostData());
            shards.assertSettlesWithoutFaults(ofSeconds(2));
        }

        shards.clusters.run(ofSeconds(5));
        assertEquals(
                Status.FAILED,
                shards.clusters.cluster(0).member("n3").orElseThrow().status());
        assertTrue(close(shards, 0, ofSeconds(2)).lastMember());
    }

    @SimulatedTest(nodes = 3, seeds = 10)
    void aMemberThatReturnsUnderItsNameOwnsPartitionsAgain(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder).begin(3);

        close(shards, 2, ofSeconds(1));
        shards.clusters.restart(2);
        shards.clusters.await(shards.clusters.cluster(2).join("n0"), PROMISED).orThrow();
        shards.start(2);

        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @SimulatedTest(nodes = 4, seeds = 10)
    void closingAllMembersAtOnceIsNoLoss(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder).begin(4);
        List<Cluster> all = shards.clusters.clusters();

        all.forEach(Cluster::close);

        for (Cluster each : all) {
            assertFalse(awaitReport(shards, each, ofSeconds(3)).lostData());
        }
    }

    @SimulatedTest(nodes = 2, seeds = 3)
    void aHungSuccessorCostsTheStatesAndTheReportSaysSo(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder).begin(2);
        int held = shards.held.get(1).size();
        shards.clusters.pause(0);

        ShutdownReport report = close(shards, 1, PROMISED);

        assertTrue(report.lostData());
        assertEquals(held, report.lostPartitionStates());
    }

    @SimulatedTest(nodes = 3, seeds = 10)
    void waitingForAHungOwnerLeavesTimeForTheWrites(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder).begin(3);
        shards.clusters.pause(1);
        var unused =
                shards.clusters.cluster(2).state().map("orders", Codec.TEXT).put("last", "paid");

        assertEquals(0, close(shards, 2, PROMISED).unconfirmedWrites());

        assertEquals(
                "paid",
                shards.clusters.cluster(0).state().map("orders", Codec.TEXT).get("last"));
    }
}
