package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.State;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A full state refuses a write or keeps it, and does not call a key absent that it may have refused. */
@Tag("slow")
class FullStateTest implements OneSeed {
    private SimulatedClusters pool;

    private static StateConfig entries(int most) {
        return StateConfig.DEFAULTS.with(config -> config.maxEntries = most);
    }

    private static StateConfig bytes(int most) {
        return StateConfig.DEFAULTS.with(config -> config.maxBytes = most);
    }

    private SimulatedClustersBuilder members(int count) {
        return SimulatedClusters.of(count).seed(seed()).seeds(0, 1, 2);
    }

    private State at(int node) {
        return pool.cluster(node).state();
    }

    private State.SharedMap<String> map(int node) {
        return at(node).map("orders", Codec.TEXT);
    }

    private static Map<String, String> values(String prefix, int count) {
        Map<String, String> values = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(i -> values.put(prefix + i, "x".repeat(1000)));
        return values;
    }

    @Seeded(2)
    @ParameterizedTest
    @CsvSource({"3, false, false", "3, true, true", "5, false, true", "5, true, false"})
    void writesThatTakeTheLastRoomAtOnceSurviveARollingRestart(
            int members, boolean byBytes, boolean durable, RandomSeeds seeds) {
        for (long seed : seeds) {
            pool = members(members)
                    .seed(seed)
                    .state(byBytes ? bytes(200_000) : entries(1000))
                    .durable(node -> durable)
                    .start()
                    .run(ofSeconds(10));
            Set<String> completed = fill();
            assertTrue(completed.size() > 900, () -> completed.size() + " writes");

            for (int node = 0; node < members; node++) {
                assertFalse(pool.cluster(node).shutdown().join().lostData());
                pool.run(ofSeconds(1)).restart(node).ready().join();
                pool.cluster(node).services().register(Service.of("shop", 80)).join();
            }

            pool.run(ofSeconds(5));
            for (int node = 0; node < members; node++) {
                assertEquals(completed, map(node).all().keySet());
                assertNull(map(node).get("never written"));
                assertEquals(
                        members, pool.cluster(node).services().instances("shop").size());
            }
        }
    }

    /** All members write at once until they are refused. Returns the keys of the completed writes. */
    private Set<String> fill() {
        Set<String> completed = new TreeSet<>();
        for (int round = 0; round < 20; round++) {
            List<CompletableFuture<?>> writes = new ArrayList<>();
            for (int i = 0; i < 70; i++) {
                String key = round + "/" + i;
                writes.add(map(i % pool.size()).put(key, "paid").thenRun(() -> completed.add(key)));
            }
            writes.forEach(write -> write.exceptionally(refused -> null).join());
            pool.run(ofMillis(300));
        }
        return completed;
    }

    private void assertCannotTell(int node) {
        State state = at(node);
        List<Executable> lookUps = List.of(
                () -> map(node).get("other"),
                () -> state.set("tags", Codec.TEXT).contains("other"),
                () -> state.register("other", Codec.TEXT).values(),
                () -> state.snapshot().mapValue("orders", "other"),
                () -> state.snapshot().contains("tags", new byte[1]),
                () -> state.snapshot().register("other"));
        for (Executable lookUp : lookUps) {
            IllegalStateException failure = assertThrows(IllegalStateException.class, lookUp);
            assertTrue(failure.getMessage().contains("cannot tell whether the value exists"), failure::getMessage);
            assertTrue(assertInstanceOf(HearsayFailure.class, failure).retryMayHelp());
        }
    }

    /** Two such members can have the same entries, so their comparison proves nothing. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void memberThatRefusesValuesCallsNoKeyAbsentUntilItHasThem(int small) {
        pool = members(4)
                .stateOf(node -> bytes(node < 4 - small ? 4_000_000 : 100_000))
                .start()
                .run(ofSeconds(10));
        map(0).putAll(values("k", 200)).join();
        pool.run(ofSeconds(5));

        for (int look = 0; look < 600; look++, pool.run(ofMillis(200))) {
            assertCannotTell(3);
        }
        assertNull(map(0).get("other"));

        map(0).clear().join();
        map(0).put("last", "paid").join();
        pool.run(ofSeconds(25));
        assertEquals("paid", map(3).get("last"));
        assertNull(map(3).get("other"));
    }

    @Test
    void allButLookUpsGoesOnWhenASplitHasOverfilledEveryMember() throws IOException {
        pool = members(4).voters(0, 1, 2).state(bytes(100_000)).start().run(ofSeconds(10));
        at(0).set("tags", Codec.TEXT).add("new").join();
        pool.run(ofSeconds(1)).isolate(0, 1).run(ofMinutes(1));
        map(0).putAll(values("a", 70)).join();
        map(2).putAll(values("b", 70)).join();
        pool.heal().run(ofMinutes(2));
        IntStream.range(0, 4).forEach(this::assertCannotTell);

        assertNotNull(map(0).get("a0"));
        assertEquals(map(0).size(), map(0).all().size());
        assertEquals(0, at(0).counter("other").value());
        assertTrue(at(0).set("tags", Codec.TEXT).remove("new").join());
        at(0).backup().exportTo(new ByteArrayOutputStream());
        pool.cluster(0).services().register(Service.of("shop", 80)).join();
        pool.cluster(3).leases().hold("orders").join().close();
        pool.crash(3).restart(3).ready().join();

        // Each side deletes its own values, of which the other has only some.
        map(0).clear().join();
        map(2).clear().join();
        pool.run(ofMinutes(1));
        IntStream.range(0, 4).forEach(node -> assertNull(map(node).get("other")));
    }

    @Test
    void refusalOfAnOwnWriteLeavesLookUpsAlone() {
        pool = members(3).state(entries(50)).start().run(ofSeconds(10));
        assertThrows(CompletionException.class, map(0).putAll(values("k", 60))::join);
        assertNull(map(0).get("other"));
    }
}
