package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Registers, the deletion of collections, and the conditions that warn their users. In virtual time. */
@Tag("slow")
class SharedCollectionsTest implements OneSeed {
    private SimulatedClusters pool;

    private void start(SimulatedClustersBuilder builder) {
        pool = builder.start().joinAll(ofSeconds(30)).run(ofSeconds(8));
    }

    private State at(int node) {
        return pool.cluster(node).state();
    }

    private State.SharedMap<String> map(int node) {
        return at(node).map("m", Codec.TEXT);
    }

    private State.SharedRegister<String> register(int node) {
        return at(node).register("r", Codec.TEXT);
    }

    private String conditions(int node) {
        return pool.cluster(node).conditions().current().toString();
    }

    private <T> T await(CompletableFuture<T> future) {
        return pool.await(future, ofSeconds(60));
    }

    private static Map<String, String> values(int keys, int bytes) {
        Map<String, String> values = new TreeMap<>();
        IntStream.range(0, keys).forEach(i -> values.put("k" + i, "v".repeat(bytes)));
        return values;
    }

    @Seeded(8)
    @ParameterizedTest
    @ValueSource(ints = {10, 1_100, 1_300, 2_000})
    void registerHasOneValueWhileItIsReplacedAndAfterACrash(int bytes, RandomSeeds seeds) {
        for (long seed : seeds) {
            start(SimulatedClusters.of(4).seed(seed));
            await(register(0).set("a".repeat(bytes)));
            pool.run(ofSeconds(1));
            Set<Integer> counts = new TreeSet<>();
            at(2).watch(change -> counts.add(register(2).values().size()));
            await(register(1).set("b".repeat(bytes)));
            pool.run(ofSeconds(1));
            await(register(3).set("c".repeat(bytes)));
            pool.run(Duration.ofNanos(300_000 * (seed % 8))).crash(3).run(ofSeconds(5));
            assertEquals(Set.of(1), counts);
        }
    }

    @Test
    void registersHaveOneValueWhileAMemberCatchesUpInChunks() {
        start(SimulatedClusters.of(3).seed(seed()));
        IntStream.range(0, 100)
                .forEach(i -> await(at(0).register("r" + i, Codec.TEXT).set("old")));
        pool.run(ofSeconds(2)).isolate(2);
        Set<Integer> counts = new TreeSet<>();
        for (int node : List.of(0, 2)) {
            at(node).watch(change ->
                    counts.add(at(node).snapshot().register(change.collection()).size()));
        }
        IntStream.range(0, 100)
                .forEach(i -> await(at(1).register("r" + i, Codec.BYTES).set(new byte[30_000])));
        pool.run(ofSeconds(30)).heal().run(ofSeconds(40));
        assertEquals(Set.of(1), counts);
        IntStream.range(0, 100)
                .forEach(i ->
                        assertEquals(30_000, at(2).snapshot().register("r" + i).get(0).length));
    }

    @Test
    void clearDeletesWhatHasArrivedAndSparesConcurrentWrites() {
        start(SimulatedClusters.of(2).seed(seed()));
        await(map(1).putAll(values(3, 1)));
        await(at(1).set("s", Codec.TEXT).add("old"));
        await(at(0).counter("c").add(100));
        await(at(1).counter("c").add(10));
        pool.run(ofSeconds(1)).isolate(1);
        await(map(1).put("k0", "concurrent"));
        await(at(1).set("s", Codec.TEXT).add("concurrent"));
        await(at(1).counter("c").add(1));
        pool.run(ofSeconds(1));
        await(map(0).clear());
        await(at(0).set("s", Codec.TEXT).clear());
        await(at(0).counter("c").clear());
        assertEquals(0, at(0).snapshot().size());
        pool.heal().run(ofSeconds(10));
        for (int node = 0; node < 2; node++) {
            assertEquals(Map.of("k0", "concurrent"), map(node).all());
            assertEquals(List.of("concurrent"), at(node).set("s", Codec.TEXT).all());
            assertEquals(1, at(node).counter("c").value());
        }
    }

    @Test
    void clearOfMoreThanTheBacklogKeepsTheOrderOfCalls() {
        start(SimulatedClusters.of(2)
                .seed(seed())
                .state(StateConfig.DEFAULTS.with(config -> config.maxBacklogBytes = 100_000)));
        await(map(0).putAll(values(2_000, 1)));
        await(CompletableFuture.allOf(map(0).put("before", "v"), map(0).clear(), map(0).put("k999", "after")));
        pool.run(ofSeconds(5));
        assertEquals(Map.of("k999", "after"), map(1).all());
    }

    @Test
    void counterThatFillsTheStateIsNamedInTimeAndCanBeCleared() {
        start(SimulatedClusters.of(2).seed(seed()).seeds(0).state(StateConfig.DEFAULTS.with(config -> {
            config.maxEntries = 20;
            config.graceNanos = ofSeconds(30).toNanos();
        })));
        await(map(0).putAll(values(4, 1)));
        for (int pod = 1; pod <= 16; pod++) {
            await(pool.crash(1).restart(1).state().counter("hits").add(1));
            pool.run(ofSeconds(5));
            assertEquals(
                    pod >= 12,
                    conditions(0).matches(".*are in counter 'hits' .(7.|80) %., map 'm' .2. %.*"),
                    conditions(0));
        }
        assertThrows(CompletionException.class, () -> await(map(0).put("new", "v")));
        await(at(0).counter("hits").clear());
        pool.run(ofSeconds(100));
        values(10, 1).forEach((key, value) -> {
            await(map(0).put("new" + key, value));
            pool.run(ofSeconds(2));
        });
        assertEquals(0, at(1).counter("hits").value());
    }

    @Seeded
    @ParameterizedTest
    @CsvSource({"3, 2", "5, 1", "8, 1"})
    void slowLinkPacesAWriterThatKeepsItsLease(int members, int runs, RandomSeeds seeds) {
        for (long seed : seeds.withCount(runs)) {
            start(SimulatedClusters.of(members).seed(seed).voters(0, 1, 2));
            pool.network(Network.lan().withBandwidth(625_000));
            Lease lease = await(pool.cluster(0).leases().hold("import"));

            pool.await(map(0).putAll(values(600, 20_000)), ofMinutes(5));
            int arrived = map(1).size();

            pool.await(
                    () -> IntStream.range(0, members).allMatch(node -> map(node).size() == 600), ofMinutes(5));

            assertTrue(arrived > 550, arrived + " had arrived");
            assertTrue(lease.isHeld());
        }
    }

    @ParameterizedTest
    @CsvSource({"3, -45, 45 s behind", "12, 8, 8 s ahead"})
    void clockThatIsSecondsOffIsAConditionOfItsMemberAlone(int members, int seconds, String text) {
        start(SimulatedClusters.of(members).seed(seed()));
        pool.setClock(2, ofSeconds(seconds)).run(ofSeconds(20));
        await(map(2).put("presence", "here", ofSeconds(30)));
        pool.run(ofSeconds(20));
        assertTrue(conditions(2).matches(".*clock_off.*" + text + ".*time to live.*"), conditions(2));
        assertEquals("[]", conditions(0));
        pool.setClock(2, ofSeconds(1)).await(() -> conditions(2).equals("[]"), ofSeconds(30));
    }

    @Test
    void pauseIsNotTakenForAWrongClock() {
        start(SimulatedClusters.of(2).seed(seed()));
        await(map(0).put("k", "v"));
        pool.pause(1).run(ofSeconds(20)).resume(1).run(ofSeconds(20));
        pool.clusters().forEach(each -> assertNull(each.stats().get("hearsay.condition_clock_off")));
    }

    @Test
    void closeSaysThatOnlyAPendingWriteMayHaveBeenApplied() {
        start(SimulatedClusters.of(2).seed(seed()).state(StateConfig.DEFAULTS.withRate(8 << 20)));
        var pending = map(0).putAll(values(2500, 20_000));
        pool.await(() -> map(0).size() > 0, ofSeconds(1));
        pool.cluster(0).gracefulLeave().timeout(ofSeconds(1));
        pool.cluster(0).close();
        assertTrue(assertThrows(CompletionException.class, () -> await(pending))
                .toString()
                .endsWith("the write may have been applied"));
        await(pool.cluster(0).closed());
        assertTrue(assertThrows(CompletionException.class, () -> await(map(0).put("late", "v")))
                .toString()
                .endsWith("is closed"));
    }
}
