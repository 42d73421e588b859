package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the fixture does to disks, clocks, executors and connections. */
class MachineFaultsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static State.SharedMap<String> map(SimulatedClusters clusters, int node) {
        return clusters.cluster(node).state().map("m", Codec.TEXT);
    }

    @Test
    void a_durable_machine_with_a_fact_restarts() {
        SimulatedClusters clusters = SimulatedClusters.of(1).durable().start();
        clusters.await(clusters.cluster(0).state().fact("zone", new byte[1]), SECOND);
        clusters.await(map(clusters, 0).put("k", "v"), SECOND);
        clusters.crash(0).restart(0);
        assertEquals("v", map(clusters, 0).get("k"));
    }

    @Test
    void a_store_is_replaced_with_an_old_copy_or_an_empty_one() {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).durable(node -> node == 0).start();
        clusters.await(map(clusters, 0).put("k", "old"), SECOND);
        StoreCopy copy = clusters.copyStore(0);
        clusters.await(map(clusters, 0).put("k", "new"), SECOND);
        assertThrows(IllegalStateException.class, () -> clusters.restoreStore(0, copy));
        assertThrows(IllegalStateException.class, () -> clusters.copyStore(1));

        clusters.crash(0).restoreStore(0, copy).restart(0);
        assertEquals("old", map(clusters, 0).get("k"));

        String address = clusters.address(0);
        clusters.powerOff(0).restoreStore(0, StoreCopy.EMPTY).restartElsewhere(0);
        assertNull(map(clusters, 0).get("k"));
        assertNotEquals(address, clusters.address(0));
    }

    @Test
    void connectionStaysSilentAfterAPowerLossAndAReplacement() {
        SimulatedClusters clusters = SimulatedClusters.of(2).start().joinAll(MINUTE);
        clusters.await(clusters.cluster(0).request("n1", RequestType.ECHO, new byte[1]), SECOND);
        clusters.powerOff(1);
        CompletableFuture<byte[]> reply = clusters.cluster(0).request("n1", RequestType.ECHO, new byte[1]);
        clusters.run(SECOND);
        assertFalse(reply.isDone());

        clusters.restartElsewhere(1);
        clusters.run(SECOND);
        assertFalse(reply.isDone());
    }

    @Test
    void processes_find_their_seeds_in_any_order_of_starts() {
        SimulatedClusters clusters = SimulatedClusters.of(3).seeds(0).start();
        clusters.awaitAgreement(MINUTE);
        clusters.crash(0).crash(1).crash(2).restart(2);
        clusters.run(MINUTE).restart(1);
        clusters.run(MINUTE).restartElsewhere(0);
        clusters.awaitAgreement(MINUTE);
        assertEquals(3, clusters.cluster(2).members().size());
    }

    @Test
    void a_machine_has_its_uptime_at_the_start_and_after_a_power_loss_but_not_after_a_crash() {
        SimulatedClusters clusters =
                SimulatedClusters.of(1).uptimes(node -> Duration.ofDays(9)).start();
        clusters.run(MINUTE).crash(0).restart(0);
        assertEquals(Duration.ofDays(9).plus(MINUTE).toNanos(), clusters.nanoTime(0));
        clusters.powerOff(0).restart(0);
        assertEquals(Duration.ofDays(9).toNanos(), clusters.nanoTime(0));
    }

    @Test
    void the_node_and_the_application_see_a_wall_clock_jump() {
        SimulatedClusters clusters = SimulatedClusters.of(3).seeds(0).start();
        clusters.run(MINUTE).setClock(0, Duration.ofHours(1)).run(MINUTE);
        assertEquals(3_600_000, clusters.clock(0).millis() - clusters.clock(1).millis());
        assertEquals(3_600_000, clockOffset(clusters), 1000);
    }

    @Test
    void what_has_waited_during_a_pause_does_not_make_the_clock_look_ahead() {
        SimulatedClusters clusters = SimulatedClusters.of(4).seeds(0).start();
        clusters.run(MINUTE).pause(0);
        for (int node = 1; node < 4; node++) {
            var _ = map(clusters, node).put("k" + node, "v");
        }
        clusters.run(MINUTE.multipliedBy(2)).resume(0);
        for (int i = 0; i < 20; i++) {
            clusters.await(map(clusters, 0).put("k", "v" + i), SECOND);
            clusters.run(Duration.ofMillis(5));
            assertEquals(0, clockOffset(clusters));
        }
    }

    @Test
    void listeners_hear_late_but_in_order_while_the_executor_is_slow_or_full() {
        SimulatedClusters clusters = SimulatedClusters.of(1).start();
        List<String> heard = new ArrayList<>();
        clusters.cluster(0).state().watch(change -> heard.add(change.after(Codec.TEXT)));
        clusters.delayTasks(0, MINUTE).await(map(clusters, 0).put("k", "a"), SECOND);
        clusters.delayTasks(0, Duration.ZERO).await(map(clusters, 0).put("k", "b"), SECOND);
        clusters.run(SECOND);
        assertEquals(List.of(), heard);
        clusters.run(MINUTE).rejectTasks(0, true).await(map(clusters, 0).put("k", "c"), SECOND);
        clusters.run(SECOND);
        assertEquals(List.of("a", "b"), heard);
    }

    @Test
    void a_dropped_connection_carries_nothing_and_tells_nobody() {
        SimulatedClusters clusters = SimulatedClusters.of(2).together().start();
        byte[] payload = {7};
        assertArrayEquals(
                payload, clusters.await(clusters.cluster(0).request("n1", RequestType.ECHO, payload), SECOND));
        CompletableFuture<byte[]> lost =
                clusters.dropConnections(1).cluster(0).request("n1", RequestType.ECHO, payload);
        clusters.run(SECOND);
        assertFalse(lost.isDone());
        clusters.run(MINUTE);
        assertArrayEquals(
                payload, clusters.await(clusters.cluster(0).request("n1", RequestType.ECHO, payload), SECOND));
    }

    @Seeded(5)
    void a_cut_link_without_a_helper_breaks_no_invariant(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).together().start();
        clusters.crash(2).cutLink(0, 1).run(MINUTE.multipliedBy(3));
        assertFalse(clusters.connected(0, 1));
        assertFalse(clusters.cluster(0).member("n1").orElseThrow().status().live());
    }

    @Test
    void a_value_that_needs_longer_than_the_stream_timeout_crosses_a_slow_link() {
        SimulatedClusters clusters = SimulatedClusters.of(2)
                .network(Network.lan().withBandwidth(4_000))
                .together()
                .start();
        String value = "x".repeat(60_000);
        var _ = map(clusters, 0).put("k", value);
        Duration took = clusters.await(() -> map(clusters, 1).all().equals(Map.of("k", value)), MINUTE.multipliedBy(2));
        assertTrue(took.toSeconds() >= 15, took::toString);
    }

    private static double clockOffset(SimulatedClusters clusters) {
        return Double.parseDouble(clusters.cluster(0).state().stats().get("clock_offset_ms"));
    }
}
