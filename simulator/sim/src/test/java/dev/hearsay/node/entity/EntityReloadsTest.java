package dev.hearsay.node.entity;

import static dev.hearsay.node.entity.AuctionHouse.NUMBER;
import static dev.hearsay.node.entity.AuctionHouse.RAISE;
import static dev.hearsay.node.entity.AuctionHouse.READ;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.entity.StaleEntityException;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.entity.AuctionHouse.Lot;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Writes that bypass an entity: {@code drop}, and handlers that find their entity stale. Member 1 owns the key. */
class EntityReloadsTest {
    /** Raises the price by 1 after the payload's milliseconds, if the database still has the entity's price. */
    private static final RequestType<Long, Long> CHECKED = RequestType.of("checked", NUMBER, NUMBER);

    private static final RequestType<String, Long> ALWAYS_STALE = RequestType.of("stale", Codec.TEXT, NUMBER);
    private static final RequestType<String, Long> DROP_OWN = RequestType.of("drop-own", Codec.TEXT, NUMBER);

    private AuctionHouse house;
    private Entities<Lot> lots;
    private String key;

    private void begin(SimulatedClustersBuilder builder) {
        house = new AuctionHouse(builder);
        lots = house.start(0, this::addHandlers);
        house.start(1, this::addHandlers);
        house.clusters.run(ofSeconds(3));
        key = house.keyOf(1);
    }

    private Entities.Builder<Lot> addHandlers(Entities.Builder<Lot> builder) {
        return builder.onRequest(CHECKED, (lot, millis) -> {
                    house.clusters.sleep(ofMillis(millis));
                    if (house.prices.getOrDefault(lot.key, 0L) != lot.price) {
                        throw new StaleEntityException();
                    }
                    house.prices.put(lot.key, ++lot.price);
                    return lot.price;
                })
                .onRequestAsync(
                        ALWAYS_STALE, (lot, nothing) -> CompletableFuture.failedFuture(new StaleEntityException()))
                .onRequest(DROP_OWN, (lot, nothing) -> {
                    house.on(1).drop(lot.key).join();
                    return lot.price;
                });
    }

    private void assertEvents(String... kinds) {
        house.clusters.run(ofMillis(100));
        assertEquals(
                List.of(kinds).stream().map(kind -> "n1 " + kind + " " + key).toList(), house.events);
    }

    @Seeded(2)
    void dropFreesTheEntityAtItsOwnerAndLoadsNothing(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        lots.drop(key).join();
        assertEquals(0, house.read(0, key));
        house.prices.put(key, 7L);
        lots.drop(key).join();
        assertEvents("load", "drop");
        assertEquals(7, house.read(0, key));
    }

    @Seeded(2)
    void dropOutdatesALoadThatIsUnderWay(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        house.duringLoad = () -> house.clusters.sleep(ofSeconds(1));
        CompletableFuture<Long> earlier = lots.request(key, READ, "");
        house.clusters.run(ofMillis(200));
        house.prices.put(key, 7L);
        lots.drop(key).join();
        assertEquals(7, house.read(0, key));
        assertEquals(0, earlier.join());
    }

    @Seeded(2)
    void handlerDropsItsOwnKey(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        lots.request(key, DROP_OWN, "").join();
        house.read(0, key);
        assertEvents("load", "drop", "load");
    }

    @Seeded(2)
    void staleHandlerRunsAgainOnANewEntityBeforeLaterRequests(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        house.read(0, key);
        house.prices.put(key, 7L);
        CompletableFuture<Long> first = lots.request(key, CHECKED, 100L);
        CompletableFuture<Long> second = lots.request(key, RAISE, 0L);
        assertEquals(List.of(8L, 9L), List.of(first.join(), second.join()));
        assertEvents("load", "drop", "load");
        assertEquals(0, house.figure(1, "requests_in_failed"));
        assertEquals(0, house.figure(1, "entity_requests_waiting"));
    }

    @Seeded(2)
    void secondStaleEntityFailsTheRequest(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        Throwable failure = assertThrows(CompletionException.class, lots.request(key, ALWAYS_STALE, "")::join)
                .getCause();
        assertInstanceOf(HandlerFailedException.class, failure);
        assertTrue(failure.toString().contains("StaleEntityException"), failure::toString);
        assertEvents("load", "drop", "load", "drop");
        assertEquals(1, house.figure(1, "requests_in_failed"));
    }

    @Seeded(2)
    void staleHandlerIsRepeatedWhileItsKeyMoves(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        house.read(0, key);
        house.prices.put(key, 7L);
        CompletableFuture<Long> reply = lots.request(key, CHECKED, 1000L);
        house.clusters.run(ofMillis(200));
        house.on(1).close();
        assertEquals(8, reply.join());
        assertEquals(8, house.read(0, key));
    }

    @Seeded(2)
    void staleHandlerIsNotRepeatedForACallerThatHasGivenUp(long seed) {
        begin(SimulatedClusters.of(2).seed(seed));
        house.read(0, key);
        house.prices.put(key, 7L);
        var _ = lots.request(key, CHECKED.withTimeout(ofSeconds(1)), 2000L);
        house.clusters.run(ofSeconds(6));
        assertEquals(7, house.read(0, key));
    }
}
