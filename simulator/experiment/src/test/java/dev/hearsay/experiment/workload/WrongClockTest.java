package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Short histories in which a clock is wrong, through the public API. */
@Tag("slow")
class WrongClockTest implements OneSeed {
    private static final int HOUR = 3600;

    private SimulatedClusters clusters;

    /** The last error puts the clock into 1970. */
    @ParameterizedTest
    @ValueSource(ints = {120, -120, HOUR, -HOUR, 8 * HOUR, -5 * HOUR, -1_699_000_000})
    void aMemberWithAWrongClockTakesPartInEverything(int error) {
        start(5);
        reboot(4, error);
        List<ClusterCache<Integer, String>> caches = new ArrayList<>();
        List<Partitions> partitions = new ArrayList<>();
        List<String> heard = new ArrayList<>();
        for (int node = 0; node < 5; node++) {
            Cluster cluster = clusters.cluster(node);
            var _ = cluster.services().register(Service.of("web", 80));
            caches.add(ClusterCaches.builder(cluster)
                    .scheduler(clusters.scheduler(node), () -> clusters.now().toNanos())
                    .start()
                    .cache("c"));
            partitions.add(cluster.partitions().amongService("web").build());
            cluster.topic("t").subscribe(message -> heard.add(cluster.self().name()));
        }
        await(clusters.cluster(4).state().caughtUp());
        put(0, "earlier");
        put(4, "later");
        await(map(4).put("session", "open", Duration.ofMinutes(30)));
        caches.forEach(cache -> List.of(0, 2, 4).forEach(key -> cache.get(key, any -> "cached")));
        for (int node : List.of(0, 4)) {
            caches.get(node).invalidate(node);
            await(clusters.cluster(node).topic("t").publish(new byte[1]));
        }

        for (int clock : List.of(error, 0)) {
            setClock(4, clock);
            for (int node = 0; node < 5; node++) {
                assertEquals("later", map(node).get("k"));
                assertEquals("open", map(node).get("session"));
                assertEquals(
                        5, clusters.cluster(node).services().instances("web").size());
                assertNull(caches.get(node).getIfPresent(0));
                assertNull(caches.get(node).getIfPresent(4));
                assertEquals("cached", caches.get(node).getIfPresent(2));
            }
            assertEquals(10, heard.size());
            assertEquals(
                    1024,
                    partitions.stream().mapToInt(each -> each.mine().size()).sum());
            assertEquals(clock, figure(4, "clock_offset_ms") / 1000.0, 1);
        }
    }

    @Test
    void anOldWriteDoesNotReturnWhenItsStampComesDue() {
        start(3);
        reboot(2, 8 * HOUR);
        put(2, "first");
        put(0, "second");

        reboot(2, 0);
        clusters.await(clusters.cluster(2).ready(), Duration.ofSeconds(30));
        assertEverywhere("second");
        run(8 * HOUR);
        assertEverywhere("second");
    }

    @Test
    void anOverwriteSurvivesRebootsWithDifferentErrors() {
        start(3);
        put(0, "old");
        reboot(2, 600);
        put(2, "new");

        reboot(2, 900);
        run(10);
        setClock(2, 0);
        run(1000);

        assertEverywhere("new");
    }

    @Test
    void aRegisterLosesTheValueThatItsWriterReadWhileMostClocksWereAhead() {
        start(4);
        clusters.setClock(0, Duration.ofSeconds(185));
        await(register(0).set("a"));
        List.of(0, 1, 2).forEach(node -> setClock(node, 109));
        clusters.setClock(0, Duration.ZERO);
        await(register(0).set("b"));
        await(register(2).set("c"));

        List.of(1, 2).forEach(node -> setClock(node, 0));
        run(400);

        assertEquals(List.of("c"), register(3).values());
    }

    @Test
    void theClockOfAMemberThatHasLeftNoLongerCounts() {
        start(2);
        setClock(1, -120);
        put(0, "with it");
        assertEquals(120, figure(0, "clock_offset_ms") / 1000.0, 1);

        await(clusters.cluster(1).leave());
        put(0, "alone");

        assertEquals(0, figure(0, "clock_offset_ms"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void theCatalogIsWholeWhileAClockIsAheadAndAfterItsCorrection(int members) {
        start(members);
        await(clusters.cluster(0).services().register(Service.of("web", 80)));
        reboot(1, 2 * HOUR);

        for (int error : List.of(2 * HOUR, 0)) {
            setClock(1, error);
            assertEquals(1, clusters.cluster(1).services().instances("web").size());
        }
    }

    @Test
    void aLeaveHandsOverAWriteThatIsStampedAhead() {
        start(3);
        reboot(2, 300);
        clusters.await(map(2).put("k", "result"), Duration.ofSeconds(1));
        clusters.await(() -> clusters.cluster(2).members().size() == 3, Duration.ofSeconds(10));

        await(clusters.cluster(2).leave());

        assertEquals("result", map(0).get("k"));
    }

    @Test
    void aMemberThatBootsBehindDeletesAKeyOfItsStore() {
        start(3);
        put(0, "stored");
        reboot(2, -HOUR);
        clusters.await(clusters.cluster(2).ready(), Duration.ofSeconds(30));

        assertTrue(await(map(2).remove("k")));

        assertEverywhere(null);
    }

    @Test
    void theTombstoneOfAKeyThatWasStampedAheadIsCountedUntilThatTime() {
        start(3);
        reboot(2, 600);
        put(2, "ahead");

        await(map(0).remove("k"));

        assertEquals(1, figure(1, "future_tombstones"));
        run(600);
        assertEquals(0, figure(1, "future_tombstones"));
    }

    private void start(int members) {
        clusters = SimulatedClusters.of(members).seed(seed()).seeds(0).durable().start();
        run(10);
    }

    private void run(int seconds) {
        clusters.run(Duration.ofSeconds(seconds));
    }

    private void setClock(int node, int errorSeconds) {
        clusters.setClock(node, Duration.ofSeconds(errorSeconds));
        run(10);
    }

    /** Leaves the new process at its first moment, before it has heard another clock. */
    private void reboot(int node, int errorSeconds) {
        clusters.crash(node).setClock(node, Duration.ofSeconds(errorSeconds)).restart(node);
    }

    /** Waits for a result, and gives its effects time to spread. */
    private <T> T await(CompletableFuture<T> call) {
        T result = clusters.await(call, Duration.ofSeconds(30));
        run(10);
        return result;
    }

    private void put(int node, String value) {
        await(map(node).put("k", value));
    }

    private void assertEverywhere(@Nullable String value) {
        for (int node = 0; node < clusters.size(); node++) {
            assertEquals(value, map(node).get("k"), "at n" + node);
        }
    }

    private long figure(int node, String name) {
        return Long.parseLong(clusters.cluster(node).state().stats().get(name));
    }

    private State.SharedMap<String> map(int node) {
        return clusters.cluster(node).state().map("m", Codec.TEXT);
    }

    private State.SharedRegister<String> register(int node) {
        return clusters.cluster(node).state().register("r", Codec.TEXT);
    }
}
