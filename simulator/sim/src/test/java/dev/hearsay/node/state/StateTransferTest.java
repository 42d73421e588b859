package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Much state crosses a slow link about once, however long that takes. */
class StateTransferTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** 10 Mbit/s. */
    private static final long BYTES_PER_SECOND = 1_250_000;

    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).start();

    private State.SharedMap<byte[]> map(int node) {
        return clusters.cluster(node).state().map("kv", Codec.BYTES);
    }

    private void fill(int from, int to, int valueBytes) {
        for (int i = from; i < to; i++) {
            clusters.await(map(0).put("k" + i, new byte[valueBytes]), MINUTE);
            clusters.run(Duration.ofMillis(1));
        }
    }

    private long figure(int node, String name) {
        return Long.parseLong(clusters.cluster(node).state().stats().get(name));
    }

    /** Returns a future of n1's catching up, over slow links. */
    private CompletableFuture<Void> join() {
        clusters.run(Duration.ofSeconds(1)).network(Network.lan().withBandwidth(BYTES_PER_SECOND));
        clusters.await(clusters.cluster(1).join("n0"), MINUTE);
        return clusters.cluster(1).state().caughtUp();
    }

    @ParameterizedTest
    @CsvSource({"300, 60000", "20000, 900", "3000, 6000", "20, 60000"})
    void a_newcomer_has_everything_within_the_links_time_and_has_not_caught_up_before(int keys, int valueBytes) {
        fill(0, keys, valueBytes);
        long linkMillis = 1000L * keys * valueBytes / BYTES_PER_SECOND;

        clusters.await(join(), Duration.ofMillis(Math.max(linkMillis * 13 / 10, linkMillis + 2000)));

        assertEquals(keys, map(1).size());
        assertTrue(figure(0, "bytes_sent") < 1.2 * keys * valueBytes, "sent " + figure(0, "bytes_sent"));
    }

    @Test
    void a_member_that_misses_some_large_values_fetches_only_those_and_has_not_caught_up_before() {
        fill(0, 300, 60_000);
        clusters.await(join(), MINUTE);
        clusters.run(Duration.ofSeconds(5)).isolate(1);
        fill(300, 400, 60_000);
        long before = clusters.run(Duration.ofSeconds(2))
                .cluster(1)
                .state()
                .snapshot()
                .size();
        long copies = figure(1, "copies");

        clusters.heal()
                .await(
                        () -> clusters.cluster(1)
                                .member("n0")
                                .orElseThrow()
                                .status()
                                .live(),
                        MINUTE);
        clusters.await(clusters.cluster(1).state().caughtUp("n0"), MINUTE);

        assertEquals(300, before);
        assertEquals(400, map(1).size());
        assertTrue(figure(1, "copies") - copies < 130, (figure(1, "copies") - copies) + " copies");
    }

    @Test
    void large_values_that_are_written_faster_than_the_link_cross_it_about_once() {
        clusters.await(join(), MINUTE);

        fill(0, 200, 60_000);
        clusters.await(() -> map(1).size() == 200, MINUTE);

        assertTrue(figure(0, "bytes_sent") < 1.3 * 200 * 60_000, "sent " + figure(0, "bytes_sent"));
    }

    @Test
    void a_broken_fetch_goes_on_where_it_was() {
        fill(0, 20_000, 900);
        CompletableFuture<Void> caughtUp = join();
        clusters.await(() -> LocalState.of(clusters.cluster(1)).snapshot().size() > 10_000, MINUTE);

        clusters.isolate(1).run(Duration.ofSeconds(30));
        assertFalse(caughtUp.isDone());
        clusters.heal().await(caughtUp, Duration.ofMinutes(3));

        assertEquals(20_000, map(1).size());
        assertTrue(figure(1, "copies") < 22_000, figure(1, "copies") + " copies");
    }

    @Test
    void catching_up_with_a_member_waits_for_that_member_and_fails_if_there_is_none() {
        fill(0, 10_000, 900);
        clusters.await(clusters.cluster(1).join("n2"), MINUTE);
        clusters.await(clusters.cluster(1).state().caughtUp(), MINUTE);
        CompletableFuture<Void> stranger = clusters.cluster(1).state().caughtUp("n0");
        clusters.await(stranger::isCompletedExceptionally, MINUTE);

        clusters.await(join(), MINUTE);
        clusters.await(clusters.cluster(1).state().caughtUp("n0"), MINUTE);

        assertEquals(10_000, map(1).size());
    }
}
