package dev.hearsay.sim.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a kill and a power loss take with them. */
class LostWithTheProcessTest {
    private static void end(SimulatedClusters clusters, boolean power) {
        var _ = power ? clusters.powerOff(0) : clusters.crash(0);
    }

    private static CompletableFuture<Void> put(SimulatedClusters clusters) {
        return clusters.cluster(0)
                .state()
                .confirmedBy(0)
                .map("orders", Codec.TEXT)
                .put("a", "paid");
    }

    @ParameterizedTest(name = "{0} ns later, power loss: {1}, {2} bytes a second")
    @CsvSource({
        "0, false, 0, 0",
        "0, true, 0, 0",
        "1, false, 0, 1",
        "1, true, 0, 1",
        "1, false, 100000, 1",
        "1, true, 100000, 0"
    })
    void packetsAndFramesArriveOnlyIfTheyHaveLeft(long nanos, boolean power, long bandwidth, int expected) {
        try (SimulatedClusters clusters =
                SimulatedClusters.of(2).together().start().run(ofSeconds(5))) {
            AtomicInteger requests = new AtomicInteger();
            clusters.cluster(1).onRequest("count", request -> {
                requests.incrementAndGet();
                return new byte[0];
            });
            clusters.await(clusters.cluster(0).request("n1", "count", new byte[0]), ofSeconds(5));
            clusters.network(Network.fixed(ofMillis(1)).withBandwidth(bandwidth))
                    .run(ofSeconds(1));

            clusters.await(put(clusters), Duration.ZERO);
            var _ = clusters.cluster(0).request("n1", "count", new byte[0]);
            end(clusters.run(ofNanos(nanos)), power);
            clusters.run(ofSeconds(5));

            assertEquals(
                    expected,
                    clusters.cluster(1).state().map("orders", Codec.TEXT).size());
            assertEquals(expected, requests.get() - 1);
        }
    }

    @ParameterizedTest(name = "sync: {0}, power loss: {1}, {2} s later")
    @CsvSource({"true, true, 0, true", "false, false, 0, true", "false, true, 0, false", "false, true, 6, true"})
    void onlyAPowerLossTakesWhatIsNotSynced(boolean sync, boolean power, int seconds, boolean kept) {
        try (SimulatedClusters clusters =
                SimulatedClusters.of(1).durable().syncStores(sync).start()) {
            clusters.await(put(clusters), ofSeconds(1));
            end(clusters.run(ofSeconds(seconds)), power);

            assertEquals(kept, clusters.hasSaved(0, "orders", "a"));
        }
    }
}
