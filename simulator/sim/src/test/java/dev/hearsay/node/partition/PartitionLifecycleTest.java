package dev.hearsay.node.partition;

import static dev.hearsay.node.partition.Shards.COUNT;
import static dev.hearsay.node.partition.Shards.LONG;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** How a handoff begins and ends, and who takes part. */
class PartitionLifecycleTest {
    @Seeded(5)
    void aNodeWithSeedsAcquiresNothingBeforeTheyHaveAnswered(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(2);
        shards.clusters.cluster(2).seeds(Seeds.of("n0"));
        shards.start(2);
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    @Seeded
    void theFirstNodeBeginsWhenItsSeedsHaveFailed(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed));
        shards.clusters.crash(1).cluster(0).seeds(Seeds.of("n0", "n1"));
        shards.start(0);
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    @Seeded(6)
    void twoNewcomersThatMeetFirstAreNotTheCluster(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(1);
        SimulatedClusters clusters = shards.clusters.pause(0);
        clusters.cluster(1).seeds(Seeds.of("n0"));
        clusters.cluster(2).seeds(Seeds.of("n1"));
        shards.start(2);
        // The node in the middle may not have built its partitions yet.
        boolean early = seed % 2 == 0;
        if (early) {
            shards.start(1);
        }
        clusters.run(ofSeconds(3)).resume(0).run(ofSeconds(1));
        if (!early) {
            shards.start(1);
        }
        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @Seeded(2)
    void aHoldLastsUntilTheSeedsThatFollowItHaveAnswered(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(1);
        Cluster late = shards.clusters.cluster(1);
        Cluster.Subscription hold = Partitions.lifecycle(late).hold();
        shards.start(1);
        shards.clusters.run(ofSeconds(60));
        late.seeds(Seeds.of("n0"));
        hold.close();
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    @Seeded(3)
    void closingThePartitionsAndThenTheNodeHandsOver(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(3);
        Partitions closing = shards.maps.remove(2);
        closing.close();
        shards.clusters.cluster(2).close();
        shards.clusters.await(closing.closed(), ofSeconds(2));
        shards.clusters.await(shards.clusters.cluster(2).closed(), ofSeconds(1));
        shards.assertSettlesWithoutFaults(ofSeconds(2));
    }

    @Seeded(2)
    void aClosedHandoffLeavesOnlyItsOwnMapAndCanComeBack(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2);
        Partitions other = shards.clusters.cluster(0).partitions().name("other").build();
        shards.maps.remove(1).close();
        shards.assertSettlesWithoutFaults(ofSeconds(2));
        shards.clusters.await(shards.clusters.cluster(1).tags(Map.of("a", "b")), LONG);
        shards.clusters.run(ofSeconds(2));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
        assertEquals(List.of("n0", "n1"), other.map().members());

        shards.start(1);
        shards.assertSettlesWithoutFaults(ofSeconds(2));
        assertEquals(Map.of("a", "b"), shards.clusters.cluster(1).self().tags());
    }

    @Seeded(2)
    void aSuccessorOnTheSameNodeGetsTheStates(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2);
        shards.maps.get(1).close();
        shards.start(1);
        shards.assertSettlesWithoutFaults(ofSeconds(2));
    }

    @Seeded(2)
    void aNodeCanHandOverAndStayAMember(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2);
        shards.maps.remove(1);
        shards.clusters.await(Partitions.lifecycle(shards.clusters.cluster(1)).handOver(), ofSeconds(2));
        assertEquals(Set.of(), shards.held.get(1));
        shards.clusters.run(ofSeconds(30));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
        assertEquals(
                ClusterMember.Status.ALIVE,
                shards.clusters.cluster(0).member("n1").orElseThrow().status());
    }

    @Seeded
    void theLastMembersLeaveWaitsForOnRelease(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(1).seed(seed)).begin(1);
        SimulatedClusters clusters = shards.clusters.delayTasks(0, ofSeconds(8));
        CompletableFuture<Void> left = clusters.cluster(0).leave();
        clusters.run(ofSeconds(7));
        assertEquals(ClusterMember.Status.ALIVE, clusters.cluster(0).self().status());
        clusters.await(left, LONG);
        assertEquals(Set.of(), shards.held.get(0));
    }

    @Seeded(4)
    void membersThatEnterAnEmptyMapTogetherShareItsPartitions(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed).together());
        for (int node = 0; node < 3; node++) {
            shards.start(node, settings -> settings.among("role", "shard"));
        }
        shards.clusters.run(ofSeconds(5));
        for (int node = 0; node < 3; node++) {
            var _ = shards.clusters.cluster(node).tag("role", "shard");
        }
        shards.assertSettlesWithoutFaults(ofSeconds(3));
    }

    @Seeded(4)
    void membersThatAddTheTagAndBuildTogetherShareThePartitions(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed).together());
        shards.clusters.run(ofSeconds(5));
        for (int node = 0; node < 3; node++) {
            var _ = shards.clusters.cluster(node).tag("role", "shard");
        }
        shards.clusters.run(Duration.ofNanos(1000));
        for (int node = 0; node < 3; node++) {
            shards.start(node, settings -> settings.among("role", "shard"));
        }
        shards.assertSettlesWithoutFaults(ofSeconds(3));
    }

    @Seeded(2)
    void aHandoffWithItsOwnExecutorDoesNotWaitForThatOfTheNode(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed).together());
        SimulatedClusters clusters = shards.clusters;
        shards.start(0, settings -> settings.among("role", "shard").executor(clusters.scheduler(0)));
        shards.start(1, settings -> settings.among("role", "shard").executor(clusters.scheduler(1)));
        clusters.await(clusters.cluster(0).tag("role", "shard"), LONG);
        shards.maps.remove(1);
        shards.awaitSettled(LONG);
        for (int node = 0; node < 3; node++) {
            clusters.delayTasks(node, LONG);
        }
        // The third member has to relay.
        clusters.cutLink(0, 1).dropConnections(0);
        var _ = clusters.cluster(1).tag("role", "shard");
        clusters.await(() -> !shards.held.get(1).isEmpty(), ofSeconds(60));
        assertEquals(List.of(), shards.faults);
    }

    @Seeded(2)
    void aBusyHeirAcquiresBeforeItServesItsBacklog(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed));
        List<Integer> heldAtRequests = new ArrayList<>();
        shards.begin(
                2,
                settings -> settings.onRequest("work", request -> {
                    heldAtRequests.add(shards.held.get(1).size());
                    return request.payload();
                }));
        Partitions heir = shards.maps.get(1);
        String key = Stream.iterate("k", each -> each + "k")
                .filter(heir::isMine)
                .findFirst()
                .orElseThrow();
        SimulatedClusters clusters = shards.clusters.delayTasks(1, ofSeconds(3));
        var _ = heir.request(key, "work", new byte[0]);
        clusters.run(ofSeconds(1)).await(clusters.cluster(0).leave(), LONG);
        clusters.await(() -> !heldAtRequests.isEmpty(), LONG);
        assertEquals(List.of(COUNT), heldAtRequests);
    }

    @Seeded(3)
    void aLeaverWaitsForAnHeirThatIsOnlyPaused(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2);
        SimulatedClusters clusters = shards.clusters.pause(1);
        clusters.await(() -> shards.maps.get(0).map().members().size() == 1, LONG);
        shards.maps.remove(0);
        CompletableFuture<Void> left = clusters.cluster(0).leave();
        clusters.run(ofSeconds(5)).resume(1).await(left, LONG);
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    @Seeded(2)
    void aWarningNamesAnOwnerThatRunsNoHandoff(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed).together());
        Partitions first = shards.start(0);
        shards.start(1);
        shards.clusters.run(ofSeconds(10));
        assertEquals(List.of(), first.warnings());
        shards.clusters.run(ofSeconds(25));
        assertEquals(
                List.of(first.map().ownedBy("n2").size() + " of 24 partitions belong to members that run no handoff "
                        + "'default': n2. Select the members that do with amongHolders(), on all members"),
                first.warnings());

        shards.start(2);
        shards.assertSettlesWithoutFaults(ofSeconds(1));
        assertEquals(List.of(), first.warnings());
    }

    @Seeded(3)
    void stateFollowsAServiceFromItsLastInstanceToTheNext(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(3).seed(seed));
        SimulatedClusters clusters = shards.clusters;
        Partitions first = shards.start(0, settings -> settings.amongService("Orders"));
        assertTrue(first.warnings().get(0).endsWith("an instance of the service 'Orders'"), first.warnings()::toString);
        clusters.await(clusters.cluster(1).join("n0"), LONG);
        clusters.await(clusters.cluster(1).services().register(Service.of("shop", 80)), LONG);
        clusters.await(clusters.cluster(0).services().register(Service.of("orders", 80)), LONG);
        shards.assertSettlesWithoutFaults(ofSeconds(2));
        assertEquals(COUNT, shards.held.get(0).size());

        clusters.await(clusters.cluster(0).services().deregister("orders"), LONG);
        clusters.run(ofSeconds(5)).cluster(2).seeds(Seeds.of("n1"));
        shards.maps.remove(0);
        shards.start(2, settings -> settings.amongService("orders"));
        clusters.await(clusters.cluster(2).services().register(Service.of("orders", 80)), LONG);
        shards.assertSettlesWithoutFaults(ofSeconds(3));
        assertFalse(first.isMine("key"));
    }

    @Seeded
    void aCodecConvertsTheState(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
        List<Optional<String>> states = new ArrayList<>();
        List<Partitions> both = clusters.clusters().stream()
                .map(node -> node.partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .count(1)
                        .onAcquire(Codec.TEXT, (partition, state) -> states.add(state))
                        .onRelease(Codec.TEXT, partition -> "é")
                        .build())
                .toList();
        clusters.run(ofSeconds(1));
        both.get(both.get(0).isMine("key") ? 0 : 1).close();
        clusters.run(ofSeconds(2));
        assertEquals(List.of(Optional.empty(), Optional.of("é")), states);
    }
}
