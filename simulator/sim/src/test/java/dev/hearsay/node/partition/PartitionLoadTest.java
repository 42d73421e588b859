package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Seeds;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Partitions whose callbacks wait for a database, and whose states take time to travel. */
class PartitionLoadTest implements OneSeed {
    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).callbackThreads().start();
    private final Map<Integer, Partitions> maps = new HashMap<>();
    private final Set<Integer> busy = new HashSet<>();
    private int count = 128;
    private int concurrency = 1;
    private int loadMillis = 200;
    private int releaseMillis;
    private IntUnaryOperator stateBytes = partition -> 100;
    private int mostBusy;
    private int begunEmpty;

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void concurrencyBoundsRequestsAndHalfOfItBoundsLoads() {
        concurrency = 8;
        begin(1);
        assertEquals(4, mostBusy);
        CompletableFuture<?>[] replies =
                IntStream.range(0, 160).mapToObj(key -> request("key-" + key)).toArray(CompletableFuture<?>[]::new);
        clusters.await(CompletableFuture.allOf(replies), ofMillis(250));
        assertEquals(8, mostBusy);
    }

    @Test
    void crashDoesNotStallThePartitionsThatStay() {
        begin(2);
        List<String> staying = keysOf("n0");
        List<String> inherited = keysOf("n1");
        clusters.crash(1).run(ofSeconds(1));
        clusters.await(request(inherited.get(0)), ofMillis(450));
        var _ = inherited.stream().map(this::request).toList();
        staying.forEach(key -> clusters.await(request(key), ofMillis(450)));
        assertEquals(1, mostBusy);
    }

    @Test
    void newMemberTakesPartitionsOnlyAsFastAsItLoadsThem() {
        begin(1);
        CompletableFuture<Void> loaded = start(1).loaded();
        clusters.run(ofSeconds(1));
        assertTrue(figure(1, "partitions_waiting") > 30);
        for (String key : keysOf("n1")) {
            clusters.await(request(key), ofMillis(450));
            assertTrue(figure(1, "partitions_loading") <= 10);
        }
        clusters.await(loaded, ofSeconds(15));
        assertEquals(maps.get(1).mine().size(), figure(1, "partitions_held"));
    }

    @Test
    void leaverPassesOnTheStatesThatItHasNotLoaded() {
        begin(3);
        loadMillis = 2_000;
        clusters.await(clusters.cluster(2).leave(), ofSeconds(3));
        CompletableFuture<Void> loaded = maps.get(1).loaded();
        assertLeaveLosesNothing(ofSeconds(5));
        assertTrue(loaded.isCompletedExceptionally());
    }

    /** n0 takes n1's partitions, and the slow n2 becomes their owner before n1 has dropped its copies. */
    @Test
    void leaveDoesNotWaitForTheLoadsOfANewMember() {
        loadMillis = 0;
        begin(2);
        releaseMillis = 30;
        CompletableFuture<Void> left = clusters.cluster(1).leave();
        clusters.run(ofMillis(1_200));
        loadMillis = 2_000;
        start(2);
        clusters.await(left, ofSeconds(8));
    }

    @Test
    void requestsDoNotWaitForAllReleasesOfALeave() {
        loadMillis = 0;
        begin(2);
        releaseMillis = 200;
        List<String> moving = keysOf("n1").subList(0, 10);
        var _ = clusters.cluster(1).leave();
        moving.forEach(key -> clusters.await(request(key), ofMillis(1_200)));
    }

    @Test
    void lastingBacklogShowsInAConditionAndTheGauges() {
        CompletableFuture<Void> loaded = start(0).loaded();
        clusters.run(ofSeconds(15));
        assertEquals(1, figure(0, "condition_partition_backlog"));
        assertEquals(count, figure(0, "partitions_held") + figure(0, "partitions_loading"));
        assertFalse(loaded.isDone());
        var _ = keysOf("n0").stream().map(this::request).toList();
        clusters.run(ofMillis(50));
        assertTrue(figure(0, "partition_requests_waiting") > 90);

        clusters.await(loaded, ofSeconds(20));
        clusters.run(ofSeconds(2));
        assertEquals(0, figure(0, "condition_partition_backlog") + figure(0, "partition_requests_waiting"));
    }

    @Test
    void leaveMovesHundredsOfSmallStatesAcrossAnOceanWithinSeconds() {
        count = 1024;
        loadMillis = 0;
        clusters.network(Network.fixed(ofMillis(80)));
        begin(2);
        assertLeaveLosesNothing(ofSeconds(5));
    }

    @Test
    void largeStatesBehindSmallOnesDoNotOverflowTheLink() {
        loadMillis = 0;
        begin(2);
        List<Integer> large = maps.get(1).mine().subList(35, 43);
        stateBytes = partition -> large.contains(partition) ? 12_000_000 : 100;
        int refused = figure(1, "requests_in_failed");
        assertLeaveLosesNothing(ofSeconds(15));
        assertEquals(refused, figure(1, "requests_in_failed"));
    }

    @Test
    void wrongConcurrencyIsRefused() {
        Partitions.Builder builder = clusters.cluster(0).partitions();
        assertThrows(IllegalArgumentException.class, () -> builder.concurrency(0));
        assertThrows(IllegalArgumentException.class, () -> builder.loadConcurrency(0));
        assertThrows(IllegalArgumentException.class, builder.concurrency(2).loadConcurrency(3)::build);
    }

    private void assertLeaveLosesNothing(Duration within) {
        clusters.await(clusters.cluster(1).leave(), within);
        clusters.await(maps.get(0).loaded(), ofMinutes(5));
        assertEquals(List.of(count, 0), List.of(figure(0, "partitions_held"), begunEmpty), "held, lost");
    }

    private void begin(int nodes) {
        for (int node = 0; node < nodes; node++) {
            clusters.await(start(node).loaded(), ofMinutes(1));
        }
        clusters.run(ofSeconds(5));
        begunEmpty = 0;
        if (nodes > 1) {
            mostBusy = 0;
        }
    }

    private Partitions start(int node) {
        if (node > 0) {
            clusters.cluster(node).seeds(Seeds.of("n0"));
        }
        Partitions partitions = clusters.cluster(node)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(count)
                .concurrency(concurrency)
                .onAcquire((partition, state) -> {
                    begunEmpty += state.length == 0 ? 1 : 0;
                    work(partition, loadMillis);
                })
                .onRelease(partition -> {
                    work(partition, releaseMillis);
                    return new byte[stateBytes.applyAsInt(partition)];
                })
                .onRequest("add", request -> {
                    work(request.partition(), 10);
                    return request.payload();
                })
                .build();
        maps.put(node, partitions);
        return partitions;
    }

    private void work(int partition, int millis) {
        assertTrue(busy.add(partition), "two calls of one partition overlap");
        mostBusy = Math.max(mostBusy, busy.size());
        if (millis > 0) {
            clusters.sleep(ofMillis(millis));
        }
        busy.remove(partition);
    }

    private CompletableFuture<byte[]> request(String key) {
        return maps.get(0).request(key, "add", new byte[0]);
    }

    private List<String> keysOf(String owner) {
        return IntStream.range(0, 100)
                .mapToObj(key -> "key-" + key)
                .filter(key -> maps.get(0).owner(key).equals(owner))
                .toList();
    }

    private int figure(int node, String name) {
        return Integer.parseInt(clusters.cluster(node).stats().getOrDefault("hearsay." + name, "0"));
    }
}
