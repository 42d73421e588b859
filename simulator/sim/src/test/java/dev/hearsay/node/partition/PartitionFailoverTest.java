package dev.hearsay.node.partition;

import static dev.hearsay.node.partition.Shards.LONG;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Handoffs under pauses, crashes, and slow or cut links. */
class PartitionFailoverTest {
    @Seeded(5)
    void aPausedMemberKeepsItsPartitionsAlsoFromANewcomer(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(5).seed(seed)).begin(4);
        awaitVerdict(shards.clusters.pause(3), 3);
        shards.clusters.cluster(4).seeds(Seeds.of("n0"));
        shards.start(4);
        shards.clusters.run(ofSeconds(12)).resume(3);
        shards.assertSettlesWithoutFaults(ofSeconds(10));
    }

    @Seeded(3)
    void aMemberCanLeaveWhileAnotherIsSilent(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed)).begin(4);
        awaitVerdict(shards.clusters.pause(3), 3);
        shards.maps.remove(1);
        shards.clusters.await(shards.clusters.cluster(1).leave(), ofSeconds(5));
        shards.clusters.resume(3);
        shards.assertSettlesWithoutFaults(ofSeconds(30));
    }

    @Seeded(6)
    void shortOutageWhileTheOtherHolderIsReplacedLosesNothing(long seed) {
        Shards shards = twoHoldersAndASeed(SimulatedClusters.of(4).seed(seed));
        SimulatedClusters clusters = shards.clusters;
        if (seed % 2 == 0) {
            clusters.pause(1).after(ofSeconds(12), () -> clusters.resume(1));
        } else {
            clusters.isolate(1).after(ofSeconds(12), clusters::heal);
        }
        replaceFirstHolderAfterVerdict(shards);
        clusters.run(ofSeconds(30));
        shards.assertSettlesWithoutFaults(Duration.ZERO);
    }

    /** The network returns link by link, so n1 finds n0 gone before it meets n2. */
    @Seeded(6)
    void returningHolderLooksForTheSuccessorOfAPeerThatHasExited(long seed) {
        Shards shards = twoHoldersAndASeed(SimulatedClusters.of(4).seed(seed));
        SimulatedClusters clusters = shards.clusters.isolate(1);
        clusters.after(ofSeconds(12), () -> clusters.heal().cutLink(1, 2).cutLink(1, 3));
        clusters.after(ofSeconds(15), clusters::heal);
        replaceFirstHolderAfterVerdict(shards);
        clusters.run(ofSeconds(1)).exit(0).run(ofSeconds(30));
        shards.assertSettlesWithoutFaults(Duration.ZERO);
    }

    @Seeded(3)
    void newMemberWaitsOnlyForTheRestOfADeadMachinesDelay(long seed) {
        Shards shards = twoHoldersAndASeed(SimulatedClusters.of(4).seed(seed));
        shards.clusters.powerOff(1).run(ofSeconds(15));
        shards.lose(1);
        replaceFirstHolderAfterVerdict(shards);
        shards.assertSettlesWithoutFaults(ofSeconds(10));
    }

    private static Shards twoHoldersAndASeed(SimulatedClustersBuilder builder) {
        Shards shards = new Shards(builder.tags(node -> Map.of("role", node < 3 ? "shard" : "seed")));
        shards.clusters.cluster(3).seeds(Seeds.of("n0"));
        return shards.begin(2, settings -> settings.among("role", "shard"));
    }

    /** n2 replaces n0 without ever listing n1. The leave does not wait for n1. */
    private static void replaceFirstHolderAfterVerdict(Shards shards) {
        SimulatedClusters clusters = shards.clusters;
        awaitVerdict(clusters, 1);
        clusters.cluster(2).seeds(Seeds.of("n3"));
        shards.start(2, settings -> settings.among("role", "shard"));
        shards.maps.remove(0);
        clusters.await(clusters.run(ofSeconds(1)).cluster(0).leave(), ofSeconds(3));
        clusters.cluster(0).close();
    }

    /** The paused member has the answers to its survey when it wakes, and they show the leaving one as the holder. */
    @Seeded(3)
    void aMemberThatPausesBeforeItTakesAPartitionDoesNotDoubleIt(long seed) {
        Shards shards =
                new Shards(SimulatedClusters.of(4).seed(seed).network(Network.fixed(Duration.ofMillis(30)))).begin(4);
        SimulatedClusters clusters = shards.clusters;
        Partitions paused = shards.maps.get(3);
        Set<Integer> moving = Set.copyOf(shards.held.get(1));
        shards.maps.remove(1);
        var _ = clusters.cluster(1).leave();
        clusters.await(() -> paused.map().members().size() == 3, LONG);
        List<Integer> wanted = paused.mine().stream().filter(moving::contains).toList();
        clusters.pause(3);
        clusters.await(() -> !shards.held.get(1).containsAll(wanted), LONG);
        clusters.resume(3);
        shards.assertSettlesWithoutFaults(ofSeconds(30));
    }

    @Seeded(5)
    void aShortSplitDoublesNothing(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(5).seed(seed)).begin(5);
        shards.clusters.isolate(3, 4).run(ofSeconds(12)).heal().run(ofSeconds(40));
        shards.assertSettlesWithoutFaults(LONG);
    }

    @Seeded(5)
    void aDampedMemberKeepsItsPartitions(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(5).seed(seed));
        boolean byService = seed % 2 == 0;
        for (Cluster node : shards.clusters.clusters()) {
            shards.clusters.await(node.services().register(Service.of("web", 80)), LONG);
        }
        shards.begin(5, settings -> byService ? settings.amongService("web") : settings);
        for (int i = 0; i < 4; i++) {
            shards.clusters.run(ofSeconds(10)).pause(4).run(ofSeconds(7)).resume(4);
        }
        shards.clusters.run(ofSeconds(3));
        assertTrue(shards.clusters.cluster(0).member("n4").orElseThrow().damped());
        shards.assertSettlesWithoutFaults(ofSeconds(2));
        shards.clusters.run(ofSeconds(90));
        shards.assertSettlesWithoutFaults(ofSeconds(2));
    }

    @Seeded(5)
    void aKilledProcessIsReplacedAtOnce(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(5).seed(seed)).begin(5);
        shards.clusters.crash(4);
        shards.lose(4);
        shards.assertSettlesWithoutFaults(ofSeconds(2));
    }

    @Seeded(3)
    void aMachineWithoutPowerIsReplacedAfterTheDelay(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed))
                .begin(4, settings -> settings.failoverDelay(ofSeconds(30)));
        awaitVerdict(shards.clusters.powerOff(3), 3);
        shards.lose(3);
        assertTrue(shards.awaitSettled(ofSeconds(32)).compareTo(ofSeconds(29)) > 0);
    }

    /** Members without a delay take over from the paused member, but never from one that answers. */
    @Seeded(5)
    void membersWithAndWithoutADelayHaveOneMap(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(5).seed(seed)).begin(3);
        for (int node = 3; node < 5; node++) {
            shards.clusters.cluster(node).seeds(Seeds.of("n0"));
            shards.start(node, settings -> settings.failoverDelay(Duration.ZERO));
        }
        shards.assertSettlesWithoutFaults(LONG);
        shards.clusters.pause(2).run(ofSeconds(12));
        for (int node : List.of(0, 1, 3, 4)) {
            PartitionMap map = shards.maps.get(node).map();
            assertEquals(PartitionMap.of(shards.clusters.cluster(3).members(), map.settings()), map);
        }
        assertEquals(
                List.of(),
                shards.faults.stream()
                        .filter(fault -> fault.matches("n[01] .*|.* n[^2]"))
                        .toList());
        shards.clusters.resume(2);
        shards.awaitSettled(ofSeconds(10));
    }

    @Seeded(3)
    void oneCutLinkStopsNeitherATakeoverNorALeave(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(6).seed(seed)).begin(5);
        shards.clusters.cutLink(0, 1).crash(4);
        shards.lose(4);
        shards.assertSettlesWithoutFaults(ofSeconds(25));
        shards.clusters.run(Duration.ofMinutes(2));
        shards.maps.remove(1);
        shards.clusters.await(shards.clusters.cluster(1).leave(), LONG);
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    @Seeded(3)
    void aLeaveFindsACutLinkOnlyOnce(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(3);
        shards.clusters.cutLink(1, 2);
        assertLeaveCostsOneDeadLink(shards);
    }

    @Seeded(3)
    void aLeaveFindsTheOnlyRelayBetweenTwoZones(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(9).seed(seed)).begin(9);
        shards.clusters.partition(List.of(0, 1), List.of(2, 3, 4, 5, 6, 7));
        assertLeaveCostsOneDeadLink(shards);
    }

    @Seeded(3)
    void aDetourEndsWhenTheCutHeals(long seed) {
        Shards shards = new Shards(twoHoldersAndRelays(SimulatedClusters.of(3).seed(seed)))
                .begin(2, settings -> settings.among("role", "shard"));
        SimulatedClusters clusters = shards.clusters.cutLink(0, 1);
        var _ = clusters.cluster(1).tag("role", "spare");
        clusters.await(() -> shards.held.get(0).size() == Shards.COUNT, ofSeconds(14));
        clusters.heal().run(ofSeconds(12)).pause(2);
        var _ = clusters.cluster(1).tag("role", "shard");
        shards.assertSettlesWithoutFaults(ofSeconds(2));
    }

    @Seeded(6)
    void aMoveWhoseRelayCrashesDoesNotTryTheCutLinkAgain(long seed) {
        SimulatedClusters clusters =
                twoHoldersAndRelays(SimulatedClusters.of(4).seed(seed)).start();
        Set<Integer> arrived = new TreeSet<>();
        for (int node = 0; node < 2; node++) {
            clusters.cluster(node)
                    .partitions()
                    .onConflictKeepOlder()
                    .among("role", "shard")
                    .count(32)
                    .onAcquire((partition, state) -> arrived.add(state.length == 0 ? -1 : partition))
                    .onRelease(partition -> new byte[200_000])
                    .build();
        }
        clusters.run(ofSeconds(10)).network(Network.lan().withBandwidth(2_500_000));
        arrived.clear();
        var left = clusters.cutLink(0, 1).cluster(0).leave();
        clusters.await(() -> arrived.size() > 4, ofSeconds(12));
        clusters.crash(3).await(left, ofSeconds(5));
        assertFalse(arrived.contains(-1), "a partition has begun without state");
    }

    /** n1 lacks its relay just while the gossip says that n0 is back. The relay runs no handoff. */
    @Seeded(5)
    void aVerdictAcrossACutLinkEndsWhenTheRelayReturns(long seed) {
        Shards shards = new Shards(twoHoldersAndRelays(SimulatedClusters.of(3).seed(seed)))
                .begin(2, settings -> settings.among("role", "shard"));
        SimulatedClusters clusters = shards.clusters.cutLink(0, 1).run(ofSeconds(30));
        clusters.pause(0).run(ofSeconds(12)).cutLink(1, 2).resume(0).run(Duration.ofMillis(1500));
        clusters.heal().cutLink(0, 1).run(ofSeconds(30));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    private static SimulatedClustersBuilder twoHoldersAndRelays(SimulatedClustersBuilder builder) {
        return builder.together().tags(node -> Map.of("role", node < 2 ? "shard" : "relay"));
    }

    @Seeded(5)
    void anHeirBehindACutLinkLearnsOfAMissedLeave(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(5).seed(seed)).begin(5);
        SimulatedClusters clusters = shards.clusters.run(Duration.ofMinutes(1));
        clusters.isolate(2).after(Duration.ofMillis(900), () -> clusters.heal().cutLink(1, 2));
        assertLeaveCostsOneDeadLink(shards);
    }

    private static void assertLeaveCostsOneDeadLink(Shards shards) {
        shards.maps.remove(1);
        shards.clusters.await(shards.clusters.cluster(1).leave(), ofSeconds(14));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    @Seeded(5)
    void aHolderThatMissedANewOwnerDoesNotWaitForAPausedBystander(long seed) {
        Shards shards = new Shards(
                        SimulatedClusters.of(5).seed(seed).tags(node -> Map.of("role", node < 4 ? "shard" : "spare")))
                .begin(4, settings -> settings.among("role", "shard"));
        SimulatedClusters clusters = shards.clusters;
        clusters.await(clusters.cluster(4).join("n0"), LONG).orThrow();
        Partitions owner = shards.start(4, settings -> settings.among("role", "shard"));
        var _ = clusters.run(Duration.ofMinutes(1)).isolate(3).cluster(4).tag("role", "shard");
        clusters.run(Duration.ofMillis(900)).heal().pause(2);
        assertTrue(owner.mine().stream().anyMatch(shards.held.get(3)::contains));
        clusters.await(() -> owner.mine().stream().noneMatch(shards.held.get(3)::contains), Duration.ofMillis(1500));
    }

    @Seeded
    void aStateThatTakesLongerThanARequestsTimeoutIsSentOnce(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(2)
                .seed(seed)
                .network(Network.lan().withBandwidth(125_000))
                .start();
        byte[] state = new byte[1_600_000];
        Set<Integer> arrived = new TreeSet<>();
        clusters.cluster(0)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(16)
                .onRelease(partition -> state)
                .build();
        clusters.run(ofSeconds(1)).cluster(1).seeds(Seeds.of("n0"));
        Partitions second = clusters.cluster(1)
                .partitions()
                .amongAll()
                .count(16)
                .onAcquire((partition, bytes) -> {
                    assertEquals(state.length, bytes.length);
                    arrived.add(partition);
                })
                .build();
        clusters.run(ofSeconds(150));
        assertEquals(second.mine(), List.copyOf(arrived));
        assertTrue(clusters.simulation().node(0).streamBytesSent() < 1.1 * arrived.size() * state.length);
    }

    @Seeded(2)
    void aHandoffGoesOnAfterBothExecutorsHaveRejectedTasks(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(1);
        SimulatedClusters clusters = shards.clusters;
        clusters.await(clusters.cluster(1).join("n0"), LONG);
        clusters.rejectTasks(0, true).rejectTasks(1, true);
        shards.start(1);
        clusters.run(ofSeconds(2)).rejectTasks(0, false).run(ofSeconds(2)).rejectTasks(1, false);
        shards.assertSettlesWithoutFaults(ofSeconds(2));
    }

    private static void awaitVerdict(SimulatedClusters clusters, int node) {
        clusters.await(
                () -> clusters.cluster(0).member("n" + node).orElseThrow().status() == ClusterMember.Status.FAILED,
                LONG);
    }
}
