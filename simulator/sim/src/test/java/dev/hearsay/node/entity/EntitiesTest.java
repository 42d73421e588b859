package dev.hearsay.node.entity;

import static dev.hearsay.node.entity.AuctionHouse.ASK;
import static dev.hearsay.node.entity.AuctionHouse.FAIL;
import static dev.hearsay.node.entity.AuctionHouse.LATER;
import static dev.hearsay.node.entity.AuctionHouse.NUMBER;
import static dev.hearsay.node.entity.AuctionHouse.RAISE;
import static dev.hearsay.node.entity.AuctionHouse.READ;
import static dev.hearsay.node.entity.AuctionHouse.REFUSE;
import static dev.hearsay.node.entity.AuctionHouse.keys;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RefusedException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.entity.AuctionHouse.Lot;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Entities on one member: loads, order, drops and limits. */
class EntitiesTest {
    private AuctionHouse house;
    private SimulatedClusters clusters;
    private Entities<Lot> lots;

    private void begin(SimulatedClustersBuilder builder, UnaryOperator<Entities.Builder<Lot>> settings) {
        house = new AuctionHouse(builder);
        clusters = house.clusters;
        lots = house.start(0, settings);
        clusters.run(ofSeconds(1));
    }

    private void begin(SimulatedClustersBuilder builder) {
        begin(builder, settings -> settings);
    }

    @Seeded
    void errorsNameTheEntitiesAndNotTheirPartitions(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        assertEquals(
                "member 'n0' has no handler for 'other': give one to Entities.Builder.onRequest",
                failureOf(lots.request("a", RequestType.of("other"), new byte[0]))
                        .getMessage());
        String unserved = failureOf(clusters.cluster(0).entities("cart").request("a", AuctionHouse.READ, ""))
                .getMessage();
        assertTrue(unserved.startsWith("request 'read' to entities 'cart' got no answer"), unserved);
        assertEquals(
                "entities 'lot' run on this member already: each type must have its own name",
                assertThrows(IllegalStateException.class, () -> house.start(0, settings -> settings))
                        .getMessage());
        lots.close();
        assertEquals(
                "entities 'lot' are closed",
                failureOf(lots.request("a", AuctionHouse.READ, "")).getMessage());
    }

    private static Throwable failureOf(CompletableFuture<?> reply) {
        return assertThrows(CompletionException.class, reply::join).getCause();
    }

    private Duration awaitAll(Stream<CompletableFuture<Long>> replies) {
        Duration start = clusters.now();
        replies.toList().forEach(CompletableFuture::join);
        return clusters.now().minus(start);
    }

    @Seeded
    void requestsOfOneKeyShareOneLoadAndRunInOrder(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        house.prices.put("a", 10L);
        List<CompletableFuture<Long>> replies = Stream.of(30L, 20L, 10L)
                .map(millis -> lots.request("a", RAISE, millis))
                .toList();
        assertEquals(
                List.of(11L, 12L, 13L),
                replies.stream().map(CompletableFuture::join).toList());
        assertEquals(List.of("n0 load a"), house.events);
        assertEquals(1, house.figure(0, "entities_loaded"));
        assertEquals(0, house.figure(0, "entity_requests_waiting"));
    }

    @Seeded
    void nextRequestWaitsForTheHandlersFuture(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        CompletableFuture<Long> first = lots.request("a", LATER, "");
        CompletableFuture<Long> second = lots.request("a", READ, "");
        clusters.run(ofSeconds(2));
        assertFalse(second.isDone());
        house.futures.get(0).complete(7L);
        assertEquals(List.of(7L, 0L), List.of(first.join(), second.join()));
    }

    @Seeded
    void keysOfOnePartitionRunSideBySideUpToTheConcurrency(long seed) {
        begin(SimulatedClusters.of(1).seed(seed), settings -> settings.concurrency(3));
        PartitionMap map = clusters.cluster(0).partitions().build().map();
        Duration took = awaitAll(keys(100_000)
                .filter(key -> map.partition(key) == 0)
                .limit(6)
                .map(key -> lots.request(key, RAISE, 1000L)));
        assertEquals(2, took.toSeconds());
    }

    @Seeded
    void handlersThatWaitForOtherKeysDoNotQueueBehindTheConcurrency(long seed) {
        begin(SimulatedClusters.of(1).seed(seed), settings -> settings.concurrency(2));
        // The target's first request is an ordinary one, which waits for a place.
        Stream<CompletableFuture<Long>> asks = keys(20).map(key -> lots.request(key, ASK, "target"));
        Duration took = awaitAll(Stream.concat(asks, Stream.of("target").map(key -> lots.request(key, RAISE, 1L))));
        assertEquals(0, took.toSeconds());
    }

    @Seeded
    void cycleEndsInATimeoutAndBothKeysRecover(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        CompletableFuture<Long> one = lots.request("a", ASK, "b");
        CompletableFuture<Long> other = lots.request("b", ASK, "a");
        assertInstanceOf(RequestTimeoutException.class, failureOf(one));
        assertInstanceOf(RequestTimeoutException.class, failureOf(other));
        assertEquals(List.of("entity_backlog"), house.conditions(0));
        assertEquals(0, lots.request("a", ASK, "b").join());
    }

    @Seeded
    void failedLoadFailsTheWaitingRequestsAndTheNextOneLoadsAgain(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        house.duringLoad = () -> {
            clusters.sleep(ofMillis(100));
            throw new IllegalStateException("connection refused");
        };
        for (var reply : List.of(lots.request("a", READ, ""), lots.request("a", RAISE, 0L))) {
            String message = assertInstanceOf(HandlerFailedException.class, failureOf(reply))
                    .getMessage();
            assertTrue(message.contains("connection refused"), message);
        }
        assertEquals(List.of("entity_load_failed"), house.conditions(0));
        house.duringLoad = () -> {};
        assertEquals(0, house.read(0, "a"));
        assertEquals(List.of("n0 load a", "n0 load a"), house.events);
    }

    @Seeded
    void loadersRefusalAnswersOnlyItsOwnRequest(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        house.duringLoad = () -> {
            house.duringLoad = () -> {};
            clusters.sleep(ofMillis(100));
            throw new Refusal("unknown", "no such lot");
        };
        CompletableFuture<Long> early = lots.request("a", READ, "");
        CompletableFuture<Long> late = lots.request("a", READ, "");
        assertEquals(
                "unknown",
                assertInstanceOf(RefusedException.class, failureOf(early)).code());
        assertEquals(0, late.join());
        assertEquals(List.of(), house.conditions(0));
    }

    @Seeded
    void failedHandlerDropsTheEntityBeforeTheNextRequest(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        CompletableFuture<Long> failed = lots.request("a", FAIL, "stale version");
        assertEquals(0, house.read(0, "a"));
        assertTrue(failureOf(failed).getMessage().contains("stale version"));
        assertEquals(List.of("n0 load a", "n0 drop a", "n0 load a"), house.events);
    }

    @Seeded
    void refusalAndMalformedPayloadKeepTheEntity(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        Throwable refused = failureOf(lots.request("a", REFUSE, "bid more"));
        assertEquals(
                "bid more", assertInstanceOf(RefusedException.class, refused).reason());
        Throwable malformed = failureOf(lots.request("a", RequestType.of("raise", Codec.TEXT, NUMBER), "many"));
        assertEquals(HandlerFailedException.class, malformed.getClass());
        assertEquals(0, house.read(0, "a"));
        assertEquals(List.of("n0 load a"), house.events);
    }

    @Seeded
    void idleEntityIsDroppedAndABusyOneStays(long seed) {
        begin(SimulatedClusters.of(1).seed(seed), settings -> settings.idleTimeout(ofSeconds(5)));
        house.read(0, "idle");
        for (int i = 0; i < 4; i++) {
            house.read(0, "busy");
            clusters.run(ofSeconds(3));
        }
        assertEquals(List.of("n0 load idle", "n0 load busy", "n0 drop idle"), house.events);
        clusters.run(ofSeconds(4));
        assertEquals(0, house.figure(0, "entities_loaded"));
    }

    @Seeded
    void busyEntitySeesAnOutsideWriteAfterItsMaxAge(long seed) {
        begin(SimulatedClusters.of(1).seed(seed), settings -> settings.maxAge(ofSeconds(5)));
        house.read(0, "a");
        house.prices.put("a", 9L);
        clusters.run(ofSeconds(3));
        assertEquals(0, house.read(0, "a"));
        clusters.run(ofSeconds(3));
        assertEquals(9, house.read(0, "a"));
        assertEquals(List.of("n0 load a", "n0 drop a", "n0 load a"), house.events);
    }

    @Seeded
    void leastRecentlyUsedEntityMakesRoomUnlessItIsRunning(long seed) {
        begin(SimulatedClusters.of(1).seed(seed), settings -> settings.maxEntities(3));
        CompletableFuture<Long> running = lots.request("running", RAISE, 1000L);
        Stream.of("a", "b", "a", "c").forEach(key -> house.read(0, key));
        running.join();
        assertEquals(List.of("n0 load running", "n0 load a", "n0 load b", "n0 load c", "n0 drop b"), house.events);
    }

    @Seeded
    void requestWhoseCallerHasGivenUpNeverStarts(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        CompletableFuture<Long> slow = lots.request("a", RAISE, 500L);
        CompletableFuture<Long> impatient = lots.request("a", RAISE.withTimeout(ofMillis(100)), 0L);
        CompletableFuture<Long> cancelled = lots.request("a", RAISE, 0L);
        assertInstanceOf(RequestTimeoutException.class, failureOf(impatient));
        cancelled.cancel(false);
        assertEquals(1, slow.join());
        assertEquals(1, house.read(0, "a"));
        assertEquals(2, house.figure(0, "entity_requests_shed"));
    }

    @Seeded
    void fullQueueRefusesItsOwnKeyOnly(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        CompletableFuture<Long> slow = lots.request("hot", RAISE, 3000L);
        clusters.run(ofMillis(10));
        List<CompletableFuture<Long>> queued =
                keys(1000).map(each -> lots.request("hot", READ, "")).toList();
        OverloadedException full =
                assertInstanceOf(OverloadedException.class, failureOf(lots.request("hot", RAISE, 0L)));
        assertEquals("n0", full.member());
        assertEquals(0, house.read(0, "cold"));
        assertEquals(1000, house.figure(0, "entity_requests_waiting"));
        assertEquals(List.of("entity_backlog"), house.conditions(0));
        assertFalse(slow.isDone());
        assertTrue(queued.stream().allMatch(reply -> reply.join() == 1));
    }

    @Seeded
    void stuckHandlerKeepsItsKeyUntilItEnds(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        assertInstanceOf(RequestTimeoutException.class, failureOf(lots.request("a", LATER, "")));
        CompletableFuture<Long> next = lots.request("a", READ.withTimeout(ofSeconds(2000)), "");
        clusters.run(ofSeconds(1000));
        assertFalse(next.isDone());
        assertTrue(house.conditions(0).contains("entity_stuck"));
        assertEquals(1, house.figure(0, "entity_calls_abandoned"));

        house.prices.put("a", 3L);
        house.futures.get(0).complete(3L);
        assertEquals(3, clusters.await(next, ofSeconds(3)));
    }

    @Seeded
    void handlerThatNobodyWaitsForIsInterrupted(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        assertInstanceOf(RequestTimeoutException.class, failureOf(lots.request("a", RAISE, 900_000L)));
        CompletableFuture<Long> next = lots.request("a", READ.withTimeout(ofSeconds(30)), "");
        clusters.run(ofSeconds(19));
        assertFalse(next.isDone());
        // The interrupt ends the handler's sleep, so it writes.
        assertEquals(1, clusters.await(next, ofSeconds(3)));
        assertEquals(List.of("n0 load a", "n0 drop a", "n0 load a"), house.events.subList(0, 3));
    }

    @Seeded
    void slowHandlerRunsForAsLongAsItsCallerWaits(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        assertEquals(
                1, lots.request("a", RAISE.withTimeout(ofSeconds(100)), 90_000L).join());
    }

    @Seeded
    void abandonedLoadsResultIsDroppedAndGetsNoRequest(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        house.duringLoad = () -> {
            house.duringLoad = () -> {};
            // Like a socket's read, join ignores the interrupt.
            lots.request("clock", RAISE.withTimeout(ofSeconds(50)), 40_000L).join();
        };
        assertInstanceOf(RequestTimeoutException.class, failureOf(lots.request("a", RAISE, 0L)));
        house.prices.put("a", 5L);
        assertEquals(5, lots.request("a", READ.withTimeout(ofSeconds(25)), "").join());
        clusters.run(ofSeconds(15));
        assertEquals(5, house.read(0, "a"));
        assertEquals(List.of("n0 load a", "n0 load clock", "n0 load a", "n0 drop a"), house.events);
    }

    @Seeded
    void requestsOutlastAnExecutorThatRejectsTasks(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        CompletableFuture<Long> first = lots.request("a", LATER, "");
        CompletableFuture<Long> second = lots.request("a", READ, "");
        clusters.run(ofMillis(100)).rejectTasks(0, true);
        house.futures.get(0).complete(1L);
        clusters.run(ofSeconds(2)).rejectTasks(0, false);
        assertEquals(List.of(1L, 0L), List.of(first.join(), second.join()));
    }

    @Seeded
    void wrongValuesAreRefusedAtOnce(long seed) {
        begin(SimulatedClusters.of(1).seed(seed));
        Cluster cluster = clusters.cluster(0);
        assertEquals(0, house.read(0, "k".repeat(Entities.MAX_KEY_BYTES)));
        assertEquals(
                "key has 1026 bytes: must have at most 1024",
                assertThrows(IllegalArgumentException.class, () -> house.read(0, "ü".repeat(513)))
                        .getMessage());
        String large = "x".repeat(Entities.MAX_PAYLOAD_BYTES + 1);
        assertThrows(
                IllegalArgumentException.class,
                () -> lots.request("a", READ, large).join());
        assertThrows(IllegalArgumentException.class, () -> cluster.entities(""));
        Entities.Builder<String> other = cluster.entities("other", key -> key);
        assertThrows(IllegalArgumentException.class, () -> other.maxEntities(0));
        assertThrows(IllegalArgumentException.class, () -> other.idleTimeout(Duration.ZERO));
        assertThrows(IllegalStateException.class, other::build);
        assertThrows(IllegalStateException.class, () -> house.start(0, settings -> settings));
    }
}
