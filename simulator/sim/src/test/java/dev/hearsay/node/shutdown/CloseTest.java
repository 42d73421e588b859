package dev.hearsay.node.shutdown;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.node.partition.Shards;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A {@code close()} hands the data over or reports the loss. */
class CloseTest {
    private static final Duration PROMISED = ofSeconds(10);

    /** The limit if the data needs all its time. */
    private static final Duration DEFAULT_TIMEOUT = ofSeconds(25);

    private static ShutdownReport close(Shards shards, int node, Duration within) {
        Cluster cluster = shards.clusters.cluster(node);
        shards.maps.remove(node);
        cluster.close();
        return awaitReport(shards.clusters, cluster, within);
    }

    private static ShutdownReport awaitReport(SimulatedClusters clusters, Cluster cluster, Duration within) {
        clusters.await(cluster.closed(), within);
        return cluster.gracefulLeave().report().orElseThrow();
    }

    @Seeded(10)
    void membersThatCloseInTurnPassEveryStateOn(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed)).begin(4);

        for (int node = 3; node > 0; node--) {
            assertFalse(close(shards, node, ofSeconds(1)).lostData());
            shards.assertSettlesWithoutFaults(ofSeconds(2));
        }

        shards.clusters.run(ofSeconds(5));
        assertEquals(
                Status.LEFT,
                shards.clusters.cluster(0).member("n3").orElseThrow().status());
        assertTrue(close(shards, 0, ofSeconds(2)).lastMember());
    }

    @Seeded(10)
    void aMemberThatReturnsUnderItsNameOwnsPartitionsAgain(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(3);

        close(shards, 2, ofSeconds(1));
        shards.clusters.restart(2);
        shards.clusters.await(shards.clusters.cluster(2).join("n0"), PROMISED).orThrow();
        shards.start(2);

        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @Seeded(10)
    void closingAllMembersAtOnceIsNoLoss(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed)).begin(4);
        List<Cluster> all = shards.clusters.clusters();

        all.forEach(Cluster::close);

        for (Cluster each : all) {
            assertFalse(awaitReport(shards.clusters, each, ofSeconds(3)).lostData());
        }
    }

    @Seeded(3)
    void aHungSuccessorCostsTheStatesAndTheReportSaysSo(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2);
        int held = shards.held.get(1).size();
        shards.clusters.pause(0);

        ShutdownReport report = close(shards, 1, DEFAULT_TIMEOUT);

        assertTrue(report.lostData());
        assertEquals(held, report.lostPartitionStates());
    }

    @Seeded(3)
    void partitionsThatWereClosedFirstKeepTheTimeoutAndCountInTheReport(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2);
        int held = shards.held.get(1).size();
        shards.clusters.pause(0).cluster(1).gracefulLeave().timeout(PROMISED);
        shards.maps.get(1).close();

        ShutdownReport report = close(shards, 1, PROMISED);

        assertTrue(report.lostData());
        assertEquals(held, report.lostPartitionStates());
    }

    @Seeded(10)
    void theStatesGoAroundABrokenLink(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(3);
        shards.clusters.cutLink(1, 2);

        assertFalse(close(shards, 2, DEFAULT_TIMEOUT).lostData());

        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @Seeded(5)
    void theWritesOutlastAPauseOfTheOnlySuccessor(long seed) {
        assertWriteOutlastsPause(
                SimulatedClusters.of(2).seed(seed).seeds(0, 1).start().run(ofSeconds(10)), ofSeconds(20));
    }

    @Seeded(3)
    void aLongerShutdownTimeoutGivesTheWritesMoreTime(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).seeds(0, 1).start().run(ofSeconds(10));
        clusters.cluster(1).gracefulLeave().timeout(ofSeconds(60));

        assertWriteOutlastsPause(clusters, ofSeconds(50));
    }

    private static void assertWriteOutlastsPause(SimulatedClusters clusters, Duration pause) {
        Cluster cluster = clusters.pause(0).cluster(1);
        String value = "paid".repeat(5000);
        var _ = cluster.state().map("orders", Codec.TEXT).put("last", value);

        cluster.close();
        clusters.run(pause).resume(0);

        assertFalse(awaitReport(clusters, cluster, ofSeconds(5)).lostData());
        assertEquals(
                value, clusters.cluster(0).state().map("orders", Codec.TEXT).get("last"));
    }

    @Seeded(5)
    void aNewcomerThatIsStillJoiningGetsTheOnlyCopy(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(3)
                .seed(seed)
                .seeds(0, 1, 2)
                .start()
                .run(ofSeconds(10))
                .crash(2);
        write(clusters, 1).await(clusters.terminate(1), PROMISED);
        Cluster last = clusters.run(ofSeconds(60)).cluster(0);
        Cluster newcomer = clusters.restart(2);
        while (last.member("n2").orElseThrow().status() != Status.ALIVE) {
            clusters.run(Duration.ofNanos(100_000));
        }
        assertTrue(LocalState.of(newcomer).snapshot().map("orders").isEmpty());

        last.close();

        assertFalse(awaitReport(clusters, last, PROMISED).lostData());
        clusters.await(newcomer.ready(), DEFAULT_TIMEOUT);
        assertEquals("paid", newcomer.state().map("orders", Codec.TEXT).get("last"));
    }

    @Seeded(5)
    void aCrashedMembersWriteOutlastsAnOutageOfTheOnlySuccessor(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).seeds(0, 1, 2).start().run(ofSeconds(10));
        clusters.isolate(2);
        write(clusters, 1).crash(1);
        Cluster last = clusters.run(ofSeconds(30)).cluster(0);

        last.close();
        clusters.run(ofSeconds(15)).heal();

        assertFalse(awaitReport(clusters, last, PROMISED).lostData());
        assertEquals(
                "paid", clusters.cluster(2).state().map("orders", Codec.TEXT).get("last"));
    }

    private static SimulatedClusters write(SimulatedClusters clusters, int node) {
        clusters.cluster(node)
                .state()
                .map("orders", Codec.TEXT)
                .put("last", "paid")
                .join();
        return clusters.run(ofSeconds(2));
    }

    @Seeded(3)
    void aSuccessorThatStaysHungCostsTheWritesAndTheReportSaysSo(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).seeds(0, 1).start().run(ofSeconds(10));
        Cluster cluster = clusters.pause(0).cluster(1);
        var _ = cluster.state().map("orders", Codec.TEXT).put("last", "paid");

        cluster.close();

        assertTrue(awaitReport(clusters, cluster, DEFAULT_TIMEOUT).lostData());
    }

    @Seeded(3)
    void aPublishOutlastsAPauseOfItsSubscriber(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).seeds(0, 1).start().run(ofSeconds(10));
        clusters.cluster(0).topic("orders", Codec.TEXT).subscribe(message -> {});
        Cluster cluster = clusters.run(ofSeconds(2)).pause(0).cluster(1);
        CompletableFuture<Void> published = cluster.topic("orders", Codec.TEXT).publish("paid");

        cluster.close();
        clusters.run(ofSeconds(4)).resume(0);

        clusters.await(published, ofSeconds(2));
    }

    @Seeded(10)
    void waitingForAHungOwnerLeavesTimeForTheWrites(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(3);
        shards.clusters.pause(1);
        var _ = shards.clusters.cluster(2).state().map("orders", Codec.TEXT).put("last", "paid");

        assertEquals(0, close(shards, 2, DEFAULT_TIMEOUT).unconfirmedWrites());

        assertEquals(
                "paid",
                shards.clusters.cluster(0).state().map("orders", Codec.TEXT).get("last"));
    }

    @Seeded(3)
    void theLastOwnerAsksItsSeedsBeforeItDiscardsAState(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(1);
        SimulatedClusters clusters = shards.clusters;
        List<Integer> listed = new ArrayList<>(List.of(0));
        clusters.dns(name -> listed);
        clusters.cluster(0).seeds(Seeds.of("shop"));
        clusters.run(ofSeconds(425));
        listed.set(0, 1);
        clusters.cluster(1)
                .partitions()
                .amongAll()
                .count(Shards.COUNT)
                .onAcquire((partition, state) -> {})
                .build();
        clusters.run(ofSeconds(1));
        assertEquals(1, clusters.cluster(0).members().size());

        ShutdownReport report = close(shards, 0, PROMISED);

        assertFalse(report.lastMember());
        assertEquals(0, report.lostPartitionStates());
    }

    @Seeded(6)
    void oneSideOfASplitReportsTheWritesThatItTakesWithIt(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(5).seed(seed).seeds(0, 1, 2, 3, 4).start().run(ofSeconds(30));
        clusters.partition(List.of(0, 1), List.of(2, 3, 4)).run(ofSeconds(60));
        clusters.cluster(0)
                .state()
                .map("orders", Codec.TEXT)
                .put("last", "paid")
                .join();
        List<Cluster> side = clusters.run(ofSeconds(10)).clusters().subList(0, 2);

        side.get(0).close();
        clusters.run(ofSeconds(seed % 2 == 0 ? 0 : 30));
        side.get(1).close();

        assertTrue(awaitReport(clusters, side.get(1), DEFAULT_TIMEOUT).lostData());
    }

    @Seeded(3)
    void aCrashedMemberIsNoReasonForAnAlarm(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).seeds(0, 1, 2).start().run(ofSeconds(10));
        clusters.cluster(0)
                .state()
                .map("orders", Codec.TEXT)
                .put("last", "paid")
                .join();
        List<Cluster> rest = clusters.clusters().subList(0, 2);
        clusters.crash(2);

        for (Cluster each : rest) {
            clusters.run(ofSeconds(30));
            each.close();
            assertFalse(awaitReport(clusters, each, ofSeconds(2)).lostData());
        }
    }
}
