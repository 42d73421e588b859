package dev.hearsay.node.shutdown;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member waits for its only successor for as long as the shutdown has time, and no longer. In each test n1 stops. */
class SoleSuccessorTest implements OneSeed {
    private static final int PARTITIONS = 16;

    private final SimulatedClusters pool =
            SimulatedClusters.of(2).seed(seed()).seeds(0).start().run(ofSeconds(5));
    private final Cluster leaver = pool.cluster(1);
    private final Map<Integer, String> carts = new TreeMap<>();

    @ParameterizedTest
    @CsvSource({"0, 20, 0", "40, 10, 0", "0, 50, 60"})
    void writesReachASuccessorThatResumesInTime(int hungBefore, int hungAfter, int timeout) {
        pool.pause(0).run(ofSeconds(hungBefore));
        write(1);

        assertFalse(stopAndResumeAfter(hungAfter, timeout).lostData());
        assertEquals(1, pool.cluster(0).state().map("orders", Codec.BYTES).size());
    }

    @ParameterizedTest
    @CsvSource({"12, 15, 0", "0, 40, 60"})
    void partitionsReachASuccessorThatResumesInTime(int hungBefore, int hungAfter, int timeout) {
        startCarts();
        pool.pause(0).run(ofSeconds(hungBefore));

        assertFalse(stopAndResumeAfter(hungAfter, timeout).lostData());
        assertEquals(PARTITIONS, carts.values().stream().filter("cart"::equals).count());
    }

    @Test
    void waitEndsWhenTheHungSuccessorIsKilled() {
        startCarts();
        pool.pause(0).run(ofSeconds(40)).after(ofSeconds(3), () -> pool.crash(0));
        write(1);

        assertTrue(pool.await(leaver.shutdown(), ofSeconds(10)).lastMember());
    }

    @Test
    void shutdownEndsOnTimeIfOnlyPacketsPass() {
        startCarts();
        List<SimNode> both =
                List.of(pool.simulation().node(0), pool.simulation().node(1));
        pool.simulation().cuts().connections(both, both);
        pool.dropConnections(1);
        write(1);

        assertTrue(pool.await(leaver.shutdown(), ofSeconds(25)).lostData());
    }

    @Test
    void lateHandoffOnASlowLinkIsNotTakenForSilence() {
        pool.network(Network.lan().withBandwidth(100_000));
        leaver.gracefulLeave().admit(new CompletableFuture<>());
        leaver.beforeLeave(() -> write(30));

        assertFalse(pool.await(leaver.shutdown(), ofMinutes(1)).lostData());
    }

    private ShutdownReport stopAndResumeAfter(int seconds, int timeoutSeconds) {
        leaver.gracefulLeave().timeout(ofSeconds(timeoutSeconds));
        pool.after(ofSeconds(seconds), () -> pool.resume(0));
        return pool.await(leaver.shutdown(), ofMinutes(1));
    }

    /** The values do not fit into a packet. */
    private void write(int keys) {
        for (int key = 0; key < keys; key++) {
            var _ = leaver.state().map("orders", Codec.BYTES).put("k" + key, new byte[20_000]);
        }
    }

    private void startCarts() {
        pool.clusters()
                .forEach(each -> each.partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .count(PARTITIONS)
                        .onAcquire(Codec.TEXT, (partition, state) -> carts.put(partition, state.orElse("")))
                        .onRelease(Codec.TEXT, partition -> String.valueOf(carts.remove(partition)))
                        .build());
        pool.run(ofSeconds(5));
        carts.replaceAll((partition, none) -> "cart");
    }
}
