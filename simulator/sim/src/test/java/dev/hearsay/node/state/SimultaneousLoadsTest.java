package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several members load until they are refused. All members then have all that was written. */
@Tag("slow")
class SimultaneousLoadsTest implements OneSeed {
    private static final int LIMIT = 4_000_000;
    private static final byte[] VALUE = new byte[8_000];

    private SimulatedClusters pool;

    enum Load {
        PUT_ALL,
        AWAITED_PUTS,
        IGNORED_PUTS,
        /** With {@code confirmedBy(0)}. */
        IGNORED_LOCAL_PUTS,
        /** Ignored puts, at about 4 MB a second. */
        IGNORED_FLOW
    }

    @Seeded(1)
    @ParameterizedTest(name = "{1} of {0} members, {2}, {3} Mbit/s, starting {4} ms apart")
    @CsvSource({
        "2, 2, PUT_ALL, 1000, 0",
        "2, 2, AWAITED_PUTS, 1000, 0",
        "2, 2, IGNORED_PUTS, 1000, 0",
        "3, 3, PUT_ALL, 1000, 0",
        "3, 3, PUT_ALL, 20, 300",
        "3, 3, AWAITED_PUTS, 100, 0",
        "3, 3, IGNORED_PUTS, 1000, 260",
        "3, 3, IGNORED_PUTS, 20, 0",
        "3, 3, IGNORED_LOCAL_PUTS, 20, 300",
        "3, 3, IGNORED_FLOW, 20, 700",
        "4, 4, IGNORED_LOCAL_PUTS, 20, 670",
        "6, 2, PUT_ALL, 100, 0",
        "6, 2, AWAITED_PUTS, 1000, 0",
        "6, 3, IGNORED_PUTS, 100, 0",
        "6, 6, PUT_ALL, 1000, 0",
        "6, 6, PUT_ALL, 20, 0",
        "6, 6, AWAITED_PUTS, 1000, 0",
        "6, 6, IGNORED_LOCAL_PUTS, 1000, 0",
        "20, 20, PUT_ALL, 1000, 0",
        "20, 20, AWAITED_PUTS, 1000, 0",
        "20, 20, IGNORED_PUTS, 1000, 0"
    })
    void loadsThatFillTheStateSurviveARollingRestart(
            int members, int writers, Load load, int megabits, int millisApart, RandomSeeds seeds) {
        for (long seed : seeds) {
            // A tenth of the limit has to hold two values for each rival, and the backlog of writes that wait for no
            // copy.
            int limit = load == Load.IGNORED_LOCAL_PUTS ? 10 * LIMIT : members > 6 ? 2 * LIMIT : LIMIT;
            start(members, limit, megabits, seed);
            List<CompletableFuture<Void>> loads = new ArrayList<>();
            for (int node = 0; node < writers; node++) {
                loads.add(load(load, node, limit));
                pool.run(ofMillis(millisApart));
            }
            loads.forEach(each -> pool.await(each.exceptionally(full -> null), ofMinutes(1)));
            pool.run(ofSeconds(5));
            Set<String> written = new TreeSet<>();
            IntStream.range(0, members).forEach(node -> written.addAll(keys(node)));
            long percent = 100L * written.size() * VALUE.length / limit;
            assertTrue(percent >= 95 && percent < 110, percent + " % of the limit");

            for (int node = 0; node < Math.min(members, 6); node++) {
                assertFalse(pool.cluster(node).shutdown().join().lostData());
                pool.run(ofSeconds(1)).restart(node).ready().join();
            }
            IntStream.range(0, members).forEach(node -> assertEquals(written, keys(node)));
            pool.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 20})
    void aLoneLoopThatFitsIsNeitherRefusedNorHeldForLong(int members) {
        start(members, LIMIT, 1000, seed());
        pool.await(load(Load.IGNORED_PUTS, 0, LIMIT * 9 / 10), ofSeconds(2));
        pool.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT_ALL", "IGNORED_PUTS", "IGNORED_LOCAL_PUTS"})
    void aLoadAtTheStartLeavesRoomForTheClustersData(Load load) {
        start(3, LIMIT, 1000, seed());
        pool.await(load(Load.PUT_ALL, 0, LIMIT * 9 / 10), ofMinutes(1));
        pool.crash(2);
        pool.run(ofSeconds(1)).restart(2);

        pool.await(load(load, 2, LIMIT * 9 / 10).exceptionally(full -> null), ofMinutes(1));
        pool.run(ofSeconds(5));

        assertEquals(keys(0), keys(2));
        pool.close();
    }

    @Test
    void aMemberThatStartsOfflineLoadsAfterOnePause() {
        start(3, LIMIT, 1000, seed());
        pool.crash(2);
        pool.isolate(2);
        pool.restart(2);

        pool.await(load(Load.IGNORED_LOCAL_PUTS, 2, LIMIT * 9 / 10), ofSeconds(2));
        pool.close();
    }

    @Test
    void heldWritesKeepTheirOrderHoldNoServiceUpAndPrecedeAShutdown() {
        start(3, LIMIT, 1000, seed());
        Map<String, byte[]> values = values(1, LIMIT * 6 / 10);
        var _ = putEach(map(1), values.keySet());
        var _ = map(1).remove("1/299");
        values.remove("1/299");
        pool.await(pool.cluster(1).services().register(Service.of("shop", 80)), ofMillis(200));
        assertTrue(map(1).size() < values.size());

        assertFalse(pool.cluster(1).shutdown().join().lostData());
        assertEquals(values.keySet(), keys(2));
        pool.close();
    }

    @Test
    void loneLoaderPausesAtMostOnce() {
        Duration delay = timeOfLoads(1, LIMIT).minus(timeOfLoads(1, 100 * LIMIT));
        assertTrue(delay.toMillis() <= 250, delay::toString);
    }

    @Test
    void loadersFarFromTheLimitDoNotPause() {
        assertEquals(timeOfLoads(3, 1000L * LIMIT), timeOfLoads(3, 10 * LIMIT));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void steadyFlowsFillThreeQuartersWithoutAPause(int perRoundAtFirst) {
        start(3, LIMIT, 1000, seed());
        for (int round = 0; round < LIMIT * 3 / 4 / VALUE.length / (perRoundAtFirst + 2); round++) {
            List<CompletableFuture<Void>> writes = new ArrayList<>();
            for (int i = 0; i < perRoundAtFirst + 2; i++) {
                writes.add(map(i < 3 ? i : 0).put(round + "/" + i, VALUE));
            }
            pool.run(ofMillis(100));
            writes.forEach(write -> assertTrue(write.isDone() && !write.isCompletedExceptionally(), write::toString));
        }
        pool.close();
    }

    private Duration timeOfLoads(int writers, long limit) {
        start(6, limit, 100, seed());
        Duration start = pool.now();
        IntStream.range(0, writers)
                .mapToObj(node -> map(node).putAll(values(node, LIMIT * 9 / 10)))
                .toList()
                .forEach(load -> pool.await(load, ofMinutes(1)));
        Duration time = pool.now().minus(start);
        pool.close();
        return time;
    }

    private void start(int members, long limit, int megabits, long seed) {
        pool = SimulatedClusters.of(members)
                .seed(seed)
                .seeds(0, 1)
                .network(Network.lan().withBandwidth(megabits * 125_000L))
                .state(StateConfig.DEFAULTS.with(config -> config.maxBytes = limit))
                .start()
                .run(ofSeconds(10));
    }

    private CompletableFuture<Void> load(Load load, int node, int bytes) {
        Map<String, byte[]> values = values(node, bytes);
        return switch (load) {
            case PUT_ALL -> map(node).putAll(values);
            case AWAITED_PUTS -> putFrom(node, 0);
            case IGNORED_PUTS -> putEach(map(node), values.keySet());
            case IGNORED_LOCAL_PUTS ->
                putEach(pool.cluster(node).state().confirmedBy(0).map("m", Codec.BYTES), values.keySet());
            case IGNORED_FLOW -> {
                List<CompletableFuture<Void>> puts = new ArrayList<>();
                for (String key : values.keySet()) {
                    CompletableFuture<Void> due = new CompletableFuture<>();
                    var _ = pool.scheduler(node).schedule(() -> due.complete(null), 2L * puts.size(), MILLISECONDS);
                    puts.add(due.thenCompose(now -> map(node).put(key, VALUE)));
                }
                yield CompletableFuture.allOf(puts.toArray(CompletableFuture<?>[]::new));
            }
        };
    }

    private static CompletableFuture<Void> putEach(State.SharedMap<byte[]> map, Set<String> keys) {
        return CompletableFuture.allOf(
                keys.stream().map(key -> map.put(key, VALUE)).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> putFrom(int node, int number) {
        return map(node).put(node + "/" + number, VALUE).thenCompose(done -> putFrom(node, number + 1));
    }

    private static Map<String, byte[]> values(int node, int bytes) {
        Map<String, byte[]> values = new LinkedHashMap<>();
        IntStream.range(0, bytes / VALUE.length).forEach(i -> values.put(node + "/" + i, VALUE));
        return values;
    }

    private Set<String> keys(int node) {
        return map(node).all().keySet();
    }

    private State.SharedMap<byte[]> map(int node) {
        return pool.cluster(node).state().map("m", Codec.BYTES);
    }
}
