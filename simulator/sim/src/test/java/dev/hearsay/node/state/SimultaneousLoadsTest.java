package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members load until they are refused, and all then have all that was written. The last members load; the first is the keeper. */
@Tag("slow")
class SimultaneousLoadsTest implements OneSeed {
    private static final int LIMIT = 4_000_000;
    private static final byte[] VALUE = new byte[8_000];

    private SimulatedClusters pool;

    enum Load {
        PUT_ALL,
        AWAITED_PUTS,
        IGNORED_PUTS,
        UNCONFIRMED_PUTS
    }

    @AfterEach
    void close() {
        pool.close();
    }

    /** The limit is in bytes, or in entries if it is below 1,000. A tenth of 400 kB is less than one slice of a putAll. */
    @Seeded(1)
    @ParameterizedTest(name = "{1} of {0} members, {2}, limit {3}, {4} Mbit/s")
    @CsvSource({
        "3, 1, AWAITED_PUTS, 400000, 1000",
        "3, 1, IGNORED_PUTS, 400000, 1000",
        "2, 2, PUT_ALL, 4000000, 1000",
        "3, 3, PUT_ALL, 400000, 1000",
        "3, 3, AWAITED_PUTS, 400000, 100",
        "3, 3, IGNORED_PUTS, 400000, 1000",
        "3, 3, IGNORED_PUTS, 50, 100",
        "3, 3, UNCONFIRMED_PUTS, 400000, 20",
        "6, 3, IGNORED_PUTS, 4000000, 100",
        "6, 6, PUT_ALL, 4000000, 20",
        "8, 8, AWAITED_PUTS, 400000, 1000",
        "8, 8, IGNORED_PUTS, 400000, 20",
        "8, 8, UNCONFIRMED_PUTS, 50, 1000",
        "20, 20, PUT_ALL, 4000000, 1000",
        "20, 20, AWAITED_PUTS, 4000000, 1000"
    })
    void loadsThatFillTheStateSurviveARollingRestart(
            int members, int loaders, Load load, int limit, int megabits, RandomSeeds seeds) {
        int values = limit < 1_000 ? limit : limit / VALUE.length;
        for (long seed : seeds) {
            start(members(members, limit, megabits).seed(seed));
            IntStream.range(members - loaders, members)
                    .mapToObj(node -> load(load, node, values + 1))
                    .toList()
                    .forEach(each -> pool.await(each.exceptionally(full -> null), ofMinutes(1)));
            pool.run(ofSeconds(5));
            Set<String> written = new TreeSet<>();
            IntStream.range(0, members).forEach(node -> written.addAll(keys(node)));
            long percent = 100L * written.size() / values;
            assertTrue(percent >= 95 && percent <= 110, percent + " % of the limit");

            for (int node = 0; node < Math.min(members, 8); node++) {
                assertFalse(pool.cluster(node).shutdown().join().lostData());
                pool.run(ofSeconds(1)).restart(node).ready().join();
            }
            IntStream.range(0, members).forEach(node -> assertEquals(written, keys(node)));
            pool.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, PUT_ALL", "1, AWAITED_PUTS", "1, IGNORED_PUTS", "3, PUT_ALL"})
    void loadsThatFitAreHardlySlowerThanWithoutALimit(int loaders, Load load) {
        long limited = millisOfLoads(loaders, load, (long) loaders * LIMIT);
        long free = millisOfLoads(loaders, load, 1000L * LIMIT);
        assertTrue(limited <= free * 5 / 4, limited + " ms instead of " + free);
    }

    /** Returns the time until all members have the loads. */
    private long millisOfLoads(int loaders, Load load, long limit) {
        start(members(6, limit, 100));
        Duration start = pool.now();
        int values = LIMIT * 9 / 10 / VALUE.length;
        IntStream.range(6 - loaders, 6)
                .mapToObj(node -> load(load, node, values))
                .toList()
                .forEach(each -> pool.await(each, ofMinutes(1)));
        IntStream.range(0, 6).forEach(node -> pool.await(() -> map(node).size() == loaders * values, ofMinutes(1)));
        long millis = pool.now().minus(start).toMillis();
        pool.close();
        return millis;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void steadyFlowsFillThreeQuartersWithoutAPause(int perRound) {
        start(members(3, LIMIT, 1000));
        for (int round = 0; round < LIMIT * 3 / 4 / VALUE.length / perRound; round++) {
            List<CompletableFuture<Void>> writes = new ArrayList<>();
            for (int i = 0; i < perRound; i++) {
                writes.add(map(i % 3).put(round + "/" + i, VALUE));
            }
            pool.run(ofMillis(100));
            writes.forEach(write -> assertTrue(write.isDone() && !write.isCompletedExceptionally(), write::toString));
        }
    }

    @Test
    void membersThatLoadTheSameKeysAreNotRefused() {
        start(members(5, LIMIT, 100));
        IntStream.range(0, 5)
                .mapToObj(node -> map(node).putAll(values(0, LIMIT * 9 / 10 / VALUE.length)))
                .toList()
                .forEach(load -> pool.await(load, ofSeconds(20)));
    }

    @ParameterizedTest
    @CsvSource({"crashes, 1", "stops, 1", "loses power, 4", "has a hung disk, 1", "has lower limits, 1"})
    void faultOfTheKeeperOnlyDelaysALoad(String fault, int seconds) {
        boolean small = fault.equals("has lower limits");
        start(members(4, LIMIT, 1000).durable().stateOf(node -> limited(node == 0 && small ? LIMIT / 10 : LIMIT)));
        switch (fault) {
            case "crashes" -> pool.crash(0);
            case "stops" -> pool.cluster(0).shutdown().join();
            case "loses power" -> pool.powerOff(0);
            case "has a hung disk" -> pool.delaySaves(0, ofMinutes(5));
            default -> assertTrue(small);
        }
        pool.await(load(Load.PUT_ALL, 2, LIMIT * 8 / 10 / VALUE.length), ofSeconds(seconds));
    }

    @Test
    void waitingWritesKeepTheirOrderHoldNoServiceUpAndPrecedeAShutdown() {
        start(members(3, LIMIT, 1000));
        pool.pause(0).after(ofMillis(200), () -> pool.resume(0));
        var _ = load(Load.IGNORED_PUTS, 1, 100);
        var _ = map(1).remove("1/99");
        pool.await(pool.cluster(1).services().register(Service.of("shop", 80)), ofMillis(50));
        assertTrue(map(1).size() < 99);

        assertFalse(pool.cluster(1).shutdown().join().lostData());
        assertEquals(values(1, 99).keySet(), keys(2));
    }

    private SimulatedClustersBuilder members(int members, long limit, int megabits) {
        return SimulatedClusters.of(members)
                .seed(seed())
                .seeds(0, 1)
                .network(Network.lan().withBandwidth(megabits * 125_000L))
                .state(limited(limit));
    }

    private static StateConfig limited(long limit) {
        return limit < 1_000
                ? StateConfig.DEFAULTS.with(config -> config.maxEntries = (int) limit)
                : StateConfig.DEFAULTS.with(config -> config.maxBytes = limit);
    }

    private void start(SimulatedClustersBuilder members) {
        pool = members.start().run(ofSeconds(10));
    }

    private CompletableFuture<Void> load(Load load, int node, int values) {
        State state = pool.cluster(node).state();
        var map = (load == Load.UNCONFIRMED_PUTS ? state.confirmedBy(0) : state).map("m", Codec.BYTES);
        return switch (load) {
            case PUT_ALL -> map.putAll(values(node, values));
            case AWAITED_PUTS -> putFrom(node, 0, values);
            case IGNORED_PUTS, UNCONFIRMED_PUTS ->
                CompletableFuture.allOf(values(node, values).keySet().stream()
                        .map(key -> map.put(key, VALUE))
                        .toArray(CompletableFuture<?>[]::new));
        };
    }

    private CompletableFuture<Void> putFrom(int node, int number, int end) {
        CompletableFuture<Void> put = map(node).put(node + "/" + number, VALUE);
        return number + 1 == end ? put : put.thenCompose(done -> putFrom(node, number + 1, end));
    }

    private static Map<String, byte[]> values(int node, int count) {
        Map<String, byte[]> values = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(i -> values.put(node + "/" + i, VALUE));
        return values;
    }

    private Set<String> keys(int node) {
        return map(node).all().keySet();
    }

    private State.SharedMap<byte[]> map(int node) {
        return pool.cluster(node).state().map("m", Codec.BYTES);
    }
}
