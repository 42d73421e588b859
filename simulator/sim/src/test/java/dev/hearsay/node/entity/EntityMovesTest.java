package dev.hearsay.node.entity;

import static dev.hearsay.node.entity.AuctionHouse.ASK;
import static dev.hearsay.node.entity.AuctionHouse.LATER;
import static dev.hearsay.node.entity.AuctionHouse.RAISE;
import static dev.hearsay.node.entity.AuctionHouse.READ;
import static dev.hearsay.node.entity.AuctionHouse.keys;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;

/** Entities whose keys move, or have a second owner. */
@Tag("slow")
@Tag("landing")
class EntityMovesTest {
    private AuctionHouse house;
    private SimulatedClusters clusters;

    private void begin(SimulatedClustersBuilder builder) {
        house = new AuctionHouse(builder).startAll();
        clusters = house.clusters;
    }

    @Seeded(2)
    void rollingDeployLosesNoUpdateAndFailsNoRequest(long seed) {
        begin(SimulatedClusters.of(3).seed(seed));
        List<CompletableFuture<Long>> replies = new ArrayList<>();
        for (int node = 1; node < 3; node++) {
            CompletableFuture<Boolean> exit = clusters.terminate(node);
            raiseAll(replies, 10);
            clusters.await(exit, ofSeconds(30));
            clusters.restart(node).join("n0").join();
            house.start(node, settings -> settings);
            raiseAll(replies, 10);
        }
        replies.forEach(CompletableFuture::join);
        keys(20).forEach(key -> assertEquals(40, house.prices.get(key), key));
    }

    private void raiseAll(List<CompletableFuture<Long>> replies, int rounds) {
        for (int round = 0; round < rounds; round++) {
            keys(20).forEach(key -> replies.add(house.on(0).request(key, RAISE, 150L)));
            clusters.run(ofMillis(100));
        }
    }

    @Seeded(2)
    void nextOwnerLoadsOnlyAfterAWriteThatOutlastsItsCaller(long seed) {
        house = new AuctionHouse(SimulatedClusters.of(2).seed(seed));
        try (SimulatedClusters pair = house.clusters) {
            house.start(0, settings -> settings);
            pair.run(ofSeconds(2));
            keys(8).forEach(key -> {
                var _ = house.on(0).request(key, RAISE, 25_000L);
            });
            pair.run(ofMillis(100));
            house.start(1, settings -> settings);
            pair.run(ofSeconds(20));
            String moved = keys(8).filter(key -> house.on(1).owner(key).equals("n1"))
                    .findFirst()
                    .orElseThrow();
            assertEquals(1, house.read(1, moved));
            assertEquals(List.of("n0 load " + moved, "n0 drop " + moved, "n1 load " + moved), eventsOf(moved));
        }
    }

    @Seeded(2)
    void onlyMembersThatHaveBuiltTheTypeOwnItsKeys(long seed) {
        house = new AuctionHouse(SimulatedClusters.of(4).seed(seed));
        clusters = house.clusters;
        Entities<?> sender = clusters.cluster(0).entities("lot");
        CompletableFuture<Long> early = sender.request("lot-0", RAISE, 0L);
        clusters.run(ofSeconds(1));
        house.start(3, settings -> settings);
        assertEquals(1, early.join());
        keys(30).forEach(key -> sender.request(key, READ, "").join());
        assertTrue(house.events.stream().allMatch(event -> event.startsWith("n3 load")), house.events::toString);
    }

    private List<String> eventsOf(String key) {
        return house.events.stream().filter(event -> event.endsWith(key)).toList();
    }

    @Seeded(2)
    void closeWaitsForASlowLoadAndShedsWhatIsStillQueued(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        String key = house.keyOf(1);
        house.duringLoad = () -> {
            house.duringLoad = () -> {};
            clusters.sleep(ofSeconds(15));
        };
        CompletableFuture<Long> slow = house.on(0).request(key, RAISE.withTimeout(ofSeconds(60)), 0L);
        CompletableFuture<Long> queued = house.on(0).request(key, RAISE.withTimeout(ofSeconds(60)), 0L);
        clusters.run(ofMillis(100));
        house.on(1).close();
        assertInstanceOf(
                OverloadedException.class,
                assertThrows(CompletionException.class, queued::join).getCause());
        assertEquals(1, house.read(0, key));
        assertEquals(1, slow.join());
        assertEquals(List.of("n1 load " + key, "n1 drop " + key, "n0 load " + key), house.events);
        assertEquals(0, house.figure(1, "entities_loaded"));
    }

    @Seeded(2)
    void nextOwnerWaitsForAStuckHandlerHoweverLong(long seed) {
        house = new AuctionHouse(SimulatedClusters.of(2).seed(seed));
        clusters = house.clusters;
        house.start(0, settings -> settings);
        clusters.run(ofSeconds(2));
        keys(8).forEach(key -> {
            var _ = house.on(0).request(key, LATER, "");
        });
        clusters.run(ofMillis(100));
        house.start(1, settings -> settings);
        clusters.run(ofMinutes(5));
        keys(8).forEach(key -> assertThrows(CompletionException.class, () -> house.read(1, key)));

        keys(8).forEach(key -> house.prices.put(key, 3L));
        house.futures.forEach(future -> future.complete(3L));
        keys(8).forEach(key -> assertEquals(3, house.read(1, key)));
    }

    @Seeded(2)
    void shutdownInterruptsASlowHandlerBeforeItsKeyMoves(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        String key = house.keyOf(1);
        var _ = house.on(0).request(key, RAISE.withTimeout(ofSeconds(100)), 90_000L);
        clusters.run(ofMillis(100));
        clusters.await(clusters.cluster(1).leave(), ofSeconds(30));

        // The interrupt ends the handler's sleep, so it writes.
        assertEquals(1, house.read(0, key));
        assertEquals(List.of("n1 load " + key, "n1 drop " + key, "n0 load " + key), house.events);
    }

    @Seeded(2)
    void stuckHandlerDoesNotKeepItsMemberFromStopping(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        String key = house.keyOf(1);
        var _ = house.on(0).request(key, LATER.withTimeout(ofSeconds(100)), "");
        clusters.run(ofMillis(100));
        clusters.await(clusters.cluster(1).leave(), ofSeconds(30));
        clusters.await(clusters.cluster(1).shutdown(), ofSeconds(1));
        assertEquals(0, house.read(0, key));
        assertTrue(house.events.contains("n1 drop " + key));
    }

    @Seeded(2)
    void ownerReloadsAfterAPause(long seed) {
        begin(SimulatedClusters.of(3).seed(seed));
        keys(20).forEach(key -> house.read(0, key));
        clusters.pause(2).run(ofSeconds(40));
        keys(20).forEach(key -> house.on(0).request(key, RAISE, 0L).join());
        clusters.resume(2).run(ofSeconds(10));
        keys(20).forEach(key -> assertEquals(1, house.read(2, key)));
    }

    @Seeded(2)
    void bothSidesReloadAfterASplit(long seed) {
        begin(SimulatedClusters.of(3).seed(seed));
        clusters.isolate(2).run(ofSeconds(60));
        keys(20).forEach(key -> assertEquals(0, house.read(0, key) + house.read(2, key)));
        keys(20).forEach(key -> house.prices.put(key, 4L));
        clusters.heal().run(ofSeconds(45));
        keys(20).forEach(key -> assertEquals(4, house.read(1, key)));
    }

    @Seeded(2)
    void isolatedOwnerReloadsEvenIfItReturnsToNoOtherOwner(long seed) {
        house = new AuctionHouse(SimulatedClusters.of(3).seed(seed));
        clusters = house.clusters;
        house.start(1, settings -> settings);
        house.start(2, settings -> settings);
        clusters.run(ofSeconds(5));
        String key = house.keyOf(2);
        assertEquals(0, house.read(2, key));

        clusters.isolate(2).run(ofSeconds(45));
        assertEquals(1, house.on(1).request(key, RAISE, 0L).join());
        clusters.crash(1).run(ofSeconds(5)).heal().run(ofSeconds(45));

        assertEquals(1, house.read(2, key));
    }

    @Seeded
    void handlerThatHangsInAShutdownIsNoLossOfData(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        var _ = house.on(0).request(house.keyOf(1), AuctionHouse.LATER, "");
        clusters.run(ofSeconds(1));

        assertFalse(
                clusters.await(clusters.cluster(1).shutdown(), ofSeconds(30)).lostData());
    }

    @Seeded(3)
    void handlersThatWaitForOtherKeysSurviveAShutdown(long seed) {
        begin(SimulatedClusters.of(3).seed(seed));
        List<CompletableFuture<Long>> replies = new ArrayList<>();
        CompletableFuture<Boolean> exit = clusters.terminate(2);
        for (int round = 0; !exit.isDone(); round++) {
            String suffix = "-" + round;
            keys(30).forEach(key -> replies.add(house.on(0).request(key + suffix, ASK, "other-" + key + suffix)));
            clusters.run(ofMillis(10));
            assertFalse(round > 300, "the shutdown waits");
        }
        replies.forEach(CompletableFuture::join);
    }

    @Seeded(2)
    void handlerMayWaitForAKeyOfItsOwnPartitionDuringAMove(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        String key = house.keyOf(1);
        PartitionMap map = clusters.cluster(0).partitions().build().map();
        String neighbor = keys(100_000)
                .filter(other -> !other.equals(key) && map.partition(other) == map.partition(key))
                .findFirst()
                .orElseThrow();
        house.duringLoad = () -> clusters.sleep(ofSeconds(3));
        CompletableFuture<Long> reply = house.on(0).request(key, ASK, neighbor);
        clusters.run(ofMillis(100));
        var _ = clusters.terminate(1);
        assertEquals(0, clusters.await(reply, ofSeconds(7)));
    }

    @Seeded(2)
    void typeThatIsBuiltAgainWaitsForItsFormerHandlers(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        String key = house.keyOf(1);
        CompletableFuture<Long> slow = house.on(0).request(key, RAISE, 2000L);
        clusters.run(ofMillis(100));
        house.on(1).close();
        house.start(1, settings -> settings);
        clusters.run(ofMillis(100));
        assertEquals(1, house.on(0).request(key, READ, "").join());
        assertEquals(1, slow.join());
    }
}
