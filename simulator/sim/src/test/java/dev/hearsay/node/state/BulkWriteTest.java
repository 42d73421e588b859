package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes that come faster than packets can carry them. */
@Tag("slow")
class BulkWriteTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int RATE = 2 << 20;

    private final SimulatedClusters clusters = SimulatedClusters.of(4)
            .seed(seed())
            .state(StateConfig.DEFAULTS.with(config -> {
                config.bytesPerSecond = RATE;
                config.maxBacklogBytes = RATE / 2;
                config.maxEntries = 12_000;
            }))
            .start()
            .joinAll(MINUTE)
            .run(Duration.ofSeconds(3));

    private State.SharedMap<byte[]> map(int node) {
        return clusters.cluster(node).state().map("m", Codec.BYTES);
    }

    /** Its writes wait in the backlog, and not for a copy. */
    private State.SharedMap<byte[]> unconfirmedMap() {
        return clusters.cluster(0).state().confirmedBy(0).map("m", Codec.BYTES);
    }

    private long figure(int node, String name) {
        return Long.parseLong(clusters.cluster(node).state().stats().get(name));
    }

    private static Map<String, byte[]> values(String prefix, int keys, int bytes) {
        Map<String, byte[]> values = new LinkedHashMap<>();
        IntStream.range(0, keys).forEach(i -> values.put(prefix + i, new byte[bytes]));
        return values;
    }

    private void awaitKeys(int keys, int... nodes) {
        clusters.await(() -> IntStream.of(nodes).allMatch(node -> map(node).size() == keys), MINUTE);
    }

    private Throwable failure(CompletableFuture<?> future) {
        clusters.await(future::isDone, MINUTE);
        return Objects.requireNonNull(
                assertThrows(CompletionException.class, future::join).getCause());
    }

    @ParameterizedTest
    @CsvSource({"10000, 750", "4000, 2000", "125, 64000"})
    void a_waiting_writer_is_slowed_to_its_rate_and_sends_about_one_copy(int keys, int bytes) {
        Duration start = clusters.now();
        // With small values, the round trips of their copies would be slower than the rate.
        State.SharedMap<byte[]> map = bytes < 1000 ? unconfirmedMap() : map(0);
        values("k", keys, bytes).forEach((key, value) -> clusters.await(map.put(key, value), MINUTE));
        awaitKeys(keys, 1, 2, 3);
        // 8 MB, of which the budget has saved a second's worth.
        long millis = clusters.now().minus(start).toMillis();
        assertTrue(millis > 2_500 && millis < 4_000, millis + " ms");
        assertTrue(figure(0, "bytes_sent") < 10_000_000, "sent " + figure(0, "bytes_sent"));
    }

    @Test
    void a_writer_that_does_not_wait_is_refused_and_its_accepted_writes_complete() {
        List<CompletableFuture<Void>> puts = new ArrayList<>();
        values("k", 1000, 2000)
                .forEach((key, value) -> puts.add(unconfirmedMap().put(key, value)));
        assertInstanceOf(StateOverrun.class, failure(puts.get(999)));
        clusters.await(() -> puts.stream().allMatch(CompletableFuture::isDone), MINUTE);
        awaitKeys(
                (int) puts.stream()
                        .filter(put -> !put.isCompletedExceptionally())
                        .count(),
                0,
                1,
                2,
                3);
    }

    @Test
    void a_slowed_write_is_readable_and_succeeds_when_the_node_closes() {
        clusters.await(map(0).putAll(values("spends the budget ", 300, 10_000)), MINUTE);
        values("k", 300, 2000).forEach((key, value) -> {
            var _ = map(0).put(key, value);
        });
        CompletableFuture<Void> last = map(0).put("last", new byte[1]);
        clusters.await(() -> map(0).get("last") != null, MINUTE);
        assertFalse(last.isDone());
        clusters.cluster(0).close();
        clusters.await(last, MINUTE);
    }

    @Test
    void all_members_load_at_once_without_a_refusal() {
        List<CompletableFuture<Void>> loads = IntStream.range(0, 8)
                .mapToObj(i -> map(i % 4).putAll(values(i + "/", 200, 5000)))
                .toList();
        loads.forEach(load -> clusters.await(load, MINUTE));
        awaitKeys(1600, 0, 1, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({"crash, 1", "crash, 2", "pause, 1", "pause, 2"})
    void batches_go_around_a_member_that_fails(String fault, int victim) {
        CompletableFuture<Void> load = map(0).putAll(values("k", 800, 10_000));
        clusters.await(() -> map(3).size() > 100, MINUTE);
        var _ = fault.equals("crash") ? clusters.crash(victim) : clusters.pause(victim);
        clusters.await(load, Duration.ofSeconds(4));
        assertTrue(map(3).size() > 700, map(3).size() + " keys");
        awaitKeys(800, 3 - victim, 3);
        assertTrue(figure(3, "wanted") < 200, figure(3, "wanted") + " were fetched");
    }

    @Test
    void a_fact_does_not_wait_behind_a_load() {
        CompletableFuture<Void> load = map(0).putAll(values("k", 800, 10_000));
        clusters.run(Duration.ofSeconds(1));
        var _ = clusters.cluster(0).state().fact("version", new byte[1]);
        clusters.await(
                () -> clusters.cluster(3).state().snapshot().facts("n0").containsKey("version"), Duration.ofMillis(30));
        assertFalse(load.isDone());
    }

    @Test
    void a_leave_hands_over_what_waits_for_a_batch() {
        clusters.await(unconfirmedMap().putAll(values("k", 400, 10_000)), MINUTE);
        assertTrue(figure(0, "backlog") > 0);
        clusters.await(clusters.cluster(0).leave(), MINUTE);
        clusters.crash(0);
        awaitKeys(400, 1, 2, 3);
    }

    @Test
    void putAll_writes_nothing_if_a_value_is_too_long() {
        Map<String, byte[]> values = values("k", 1000, 100);
        values.put("last", new byte[65_537]);
        assertInstanceOf(IllegalArgumentException.class, failure(map(0).putAll(values)));
        clusters.await(map(0).putAll(Map.of()), MINUTE);
        assertEquals(0, map(0).size());
    }

    @Test
    void putAll_fails_at_a_full_state_and_keeps_the_keys_before() {
        String message =
                String.valueOf(failure(map(0).putAll(values("k", 12_001, 0))).getMessage());
        assertTrue(message.contains("is full"), message);
        assertEquals(12_000, map(0).size());
        assertNull(map(0).get("k12000"));
    }

    @Test
    void putAll_stops_when_it_is_cancelled() {
        CompletableFuture<Void> load = map(0).putAll(values("k", 800, 10_000));
        clusters.await(() -> map(0).size() > 100, MINUTE);
        int written = map(0).size();
        load.cancel(false);
        clusters.run(Duration.ofSeconds(10));
        assertTrue(written < 400 && map(0).size() < written + 10, map(0).size() + " keys after " + written);
    }

    @Test
    void putAll_copies_its_values_and_applies_their_time_to_live() {
        Map<String, byte[]> values = values("k", 3, 1);
        CompletableFuture<Void> load = map(0).putAll(values, Duration.ofSeconds(5));
        values.clear();
        clusters.await(load, MINUTE);
        awaitKeys(3, 1);
        assertNotNull(map(1).get("k2"));
        clusters.run(Duration.ofSeconds(6));
        assertNull(map(1).get("k2"));
    }
}
