package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Several members load until they are refused. All members then have all that was written. */
@Tag("slow")
class SimultaneousLoadsTest implements OneSeed {
    private static final int LIMIT = 4_000_000;
    private static final byte[] VALUE = new byte[8_000];

    private SimulatedClusters pool;

    @Seeded(1)
    @ParameterizedTest(name = "{1} of {0} members, putAll: {2}, {3} Mbit/s")
    @CsvSource({
        "2, 2, true, 1000",
        "2, 2, false, 1000",
        "3, 3, true, 1000",
        "3, 3, false, 100",
        "6, 2, true, 100",
        "6, 2, false, 1000",
        "6, 6, true, 1000",
        "6, 6, true, 20",
        "6, 6, false, 1000",
        "20, 20, true, 1000",
        "20, 20, false, 1000"
    })
    void loadsThatFillTheStateSurviveARollingRestart(
            int members, int writers, boolean putAll, int megabits, RandomSeeds seeds) {
        for (long seed : seeds) {
            // A tenth of the limit has to hold one slice of 64 kB for each rival.
            int limit = members > 6 ? 4 * LIMIT : LIMIT;
            start(members, limit, megabits, seed);
            List<CompletableFuture<Void>> loads = IntStream.range(0, writers)
                    .mapToObj(node -> putAll ? map(node).putAll(values(node, limit)) : putFrom(node, 0))
                    .toList();
            loads.forEach(load -> pool.await(load.exceptionally(full -> null), ofMinutes(1)));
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

    @Test
    void loneLoaderPausesAtMostOnce() {
        assertTrue(timeOfLoads(1, LIMIT).minus(timeOfLoads(1, 100 * LIMIT)).toMillis() <= 250);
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
            pool.run(Duration.ofMillis(100));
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
