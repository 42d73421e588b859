package dev.hearsay.node.entity;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.partition.Shards;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An unready member owns no entities while a ready owner exists. */
class UnreadyOwnersTest implements OneSeed {
    private static final List<String> KEYS = AuctionHouse.keys(40).toList();

    private static void acceptTraffic(AuctionHouse house, int node, boolean accepts) {
        house.clusters.cluster(node).lifecycle().acceptTraffic(accepts);
    }

    /** Reads all keys through a member after that time, and returns their owners. */
    private static Set<String> owners(AuctionHouse house, int node, Duration after) {
        house.clusters.run(after);
        KEYS.forEach(key -> house.clusters.await(house.on(node).request(key, AuctionHouse.READ, ""), ofSeconds(1)));
        return KEYS.stream().map(house.on(node)::owner).collect(Collectors.toSet());
    }

    @Seeded(3)
    void unreadyMemberOwnsNothingUntilItIsReadyAgain(long seed) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(3).seed(seed)).startAll();
        assertEquals(Set.of("n0", "n1", "n2"), owners(house, 0, Duration.ZERO));

        acceptTraffic(house, 2, false);
        house.clusters.await(house.clusters.cluster(2).tags(Map.of("color", "red")), ofSeconds(1));
        assertEquals(Set.of("n0", "n1"), owners(house, 0, ofSeconds(1)), "owners beside an unready member");
        assertEquals(Set.of("n0", "n1"), owners(house, 2, Duration.ZERO));
        assertEquals(0, house.figure(2, "partitions_held"));

        acceptTraffic(house, 2, true);
        assertEquals(Set.of("n0", "n1", "n2"), owners(house, 0, ofSeconds(1)));
    }

    @Seeded(3)
    void keysStayServedIfAllAreUnready(long seed) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(3).seed(seed)).startAll();

        for (int node = 0; node < 3; node++) {
            acceptTraffic(house, node, false);
        }
        assertEquals(Set.of("n0", "n1", "n2"), owners(house, 0, ofSeconds(2)));

        acceptTraffic(house, 1, true);
        assertEquals(Set.of("n1"), owners(house, 0, ofSeconds(2)));
    }

    @Seeded(3)
    void unreadyMemberTakesOverWhenTheLastReadyOneLeaves(long seed) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(2).seed(seed)).startAll();
        acceptTraffic(house, 1, false);
        assertEquals(Set.of("n0"), owners(house, 1, ofSeconds(1)));
        var slow = house.on(1).request(KEYS.get(0), AuctionHouse.RAISE, 3_000L);
        house.clusters.run(ofMillis(100));

        var _ = house.clusters.cluster(0).leave();
        house.clusters.run(ofSeconds(1));

        assertEquals(2, house.clusters.await(house.on(1).request(KEYS.get(0), AuctionHouse.RAISE, 0L), ofSeconds(5)));
        assertEquals(1, slow.join());
        assertEquals(Set.of("n1"), owners(house, 1, ofSeconds(1)));
    }

    @Seeded(3)
    void unreadyMemberTakesOverWhenTheLastReadyOneCrashes(long seed) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(2).seed(seed)).startAll();
        acceptTraffic(house, 1, false);
        assertEquals(Set.of("n0"), owners(house, 1, ofSeconds(1)));

        house.clusters.crash(0);

        assertEquals(Set.of("n1"), owners(house, 1, ofSeconds(30)));
    }

    @Seeded(5)
    void flappingLosesNoUpdateAndFailsNoRequest(long seed) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(4).seed(seed)).startAll();
        Random random = new Random(seed);
        List<CompletableFuture<Long>> replies = new ArrayList<>();

        for (int step = 0; step < 400; step++) {
            if (random.nextInt(8) == 0) {
                acceptTraffic(house, random.nextInt(4), random.nextInt(3) == 0);
            }
            replies.add(house.on(random.nextInt(4)).request(KEYS.get(random.nextInt(10)), AuctionHouse.RAISE, 80L));
            house.clusters.run(ofMillis(50));
        }

        replies.forEach(reply -> house.clusters.await(reply, ofSeconds(10)));
        assertEquals(
                400, house.prices.values().stream().mapToLong(price -> price).sum());
    }

    @Seeded(3)
    void unreadyMemberStopsServingAtOnceWhileSlowHandlersDelayTheMove(long seed) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(4).seed(seed)).startAll();
        PartitionMap map = PartitionMap.of(List.of(), PartitionSettings.DEFAULT.withCount(1024));
        Map<Boolean, List<String>> isIdle = AuctionHouse.keys(2000)
                .filter(key -> house.on(0).owner(key).equals("n3"))
                .collect(Collectors.partitioningBy(key -> map.partition(key) % 8 == 0));
        isIdle.get(true).forEach(key -> house.read(0, key));
        isIdle.get(false).forEach(key -> {
            var _ = house.on(0).request(key, AuctionHouse.LATER, "");
        });
        house.clusters.run(ofMillis(100));

        acceptTraffic(house, 3, false);
        house.clusters.run(ofSeconds(1));

        assertEquals(
                isIdle.get(true).size(),
                house.events.stream()
                        .filter(event -> event.startsWith("n3 drop"))
                        .count());
        house.futures.forEach(reply -> reply.complete(0L));
        assertEquals(Set.of("n0", "n1", "n2"), owners(house, 0, ofSeconds(2)));
    }

    /** Checks a member's database when asked, as a framework does, and returns the count of checks. */
    private static AtomicInteger checkWhenAsked(AuctionHouse house, int node, Duration healthyCheck) {
        AtomicInteger checks = new AtomicInteger();
        house.clusters.cluster(node).feature(DeferredJoin.class).checkReadinessWith(() -> {
            checks.incrementAndGet();
            boolean up = !house.withoutDatabase.contains(node);
            house.clusters.after(
                    up ? healthyCheck : AuctionHouse.CONNECT_TIMEOUT, () -> acceptTraffic(house, node, up));
        });
        return checks;
    }

    private static List<String> keysOf(AuctionHouse house, String owner) {
        return KEYS.stream().filter(key -> house.on(0).owner(key).equals(owner)).toList();
    }

    /** What meets the outage first. */
    enum First {
        LOAD,
        NESTED_LOAD,
        HANDLER
    }

    @ParameterizedTest
    @EnumSource
    void ownerThatLosesItsDatabaseFailsOnlyTheHandlersThatHaveStarted(First first) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(3).seed(seed())).startAll();
        checkWhenAsked(house, 2, ofMillis(5));
        List<String> keys = keysOf(house, "n2");
        keys.subList(first == First.HANDLER ? 0 : 1, 4).forEach(key -> house.read(0, key));
        house.withoutDatabase.add(2);

        var met = first == First.NESTED_LOAD
                ? house.on(0).request(house.keyOf(1), AuctionHouse.ASK, keys.get(0))
                : house.on(0).request(keys.get(0), AuctionHouse.RAISE, 0L);
        house.clusters.run(ofMillis(100));
        List<CompletableFuture<Long>> later = new ArrayList<>();
        later.add(house.on(1).request(keys.get(0), AuctionHouse.RAISE, 0L));
        house.clusters.run(AuctionHouse.CONNECT_TIMEOUT);
        keys.forEach(key -> later.add(house.on(1).request(key, AuctionHouse.RAISE, 0L)));

        later.forEach(reply -> house.clusters.await(reply, ofSeconds(5)));
        assertEquals(first == First.HANDLER, house.clusters.await(met.handle((price, e) -> e != null), ofSeconds(1)));
        assertEquals(
                later.size() + (first == First.LOAD ? 1 : 0),
                house.prices.values().stream().mapToLong(price -> price).sum());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedLoadFailsItsRequestIfNoOwnerIsBetter(boolean ready) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(2).seed(seed())).startAll();
        checkWhenAsked(house, 1, ofMillis(5));
        acceptTraffic(house, 0, ready);
        house.clusters.run(ofSeconds(1));
        if (ready) {
            house.duringLoad = () -> {
                throw new IllegalStateException("no connection");
            };
        } else {
            house.withoutDatabase.add(1);
        }

        var reply = house.on(0).request(house.keyOf(1), AuctionHouse.READ, "");

        String failure = house.clusters.await(reply.handle((price, e) -> String.valueOf(e)), ofSeconds(7));
        assertTrue(failure.contains("no connection"), failure);
        assertEquals(1, house.events.size());
    }

    @ParameterizedTest
    @CsvSource({"5, 10", "500, 2"})
    void handlersThatKeepFailingCauseFewChecksAndRefusalsNone(long checkMillis, int expected) {
        AuctionHouse house = new AuctionHouse(SimulatedClusters.of(1).seed(seed())).startAll();
        AtomicInteger checks = checkWhenAsked(house, 0, ofMillis(checkMillis));

        for (var type : List.of(AuctionHouse.REFUSE, AuctionHouse.FAIL)) {
            assertEquals(0, checks.get());
            for (int i = 0; i < 95; i++) {
                var _ = house.on(0).request("lot", type, "");
                house.clusters.run(ofMillis(100));
            }
        }

        assertTrue(checks.get() > 1 && checks.get() <= expected, checks + " checks");
    }

    @Seeded
    void partitionsStayAtAnUnreadyMember(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2, Partitions.Builder::amongHolders);

        shards.clusters.cluster(1).lifecycle().acceptTraffic(false);
        shards.clusters.run(ofSeconds(5));

        assertEquals(Shards.COUNT / 2, shards.held.get(1).size());
    }
}
