package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.message.Request;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests under the faults that only a simulation can repeat. */
class RequestFaultsTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private static SimulatedClusters echoing(SimulatedClustersBuilder builder) {
        SimulatedClusters pool = builder.together().start();
        pool.clusters().forEach(node -> node.onRequest("echo", Request::payload));
        return pool;
    }

    private static CompletableFuture<byte[]> echo(SimulatedClusters pool, int to, int bytes) {
        return pool.cluster(0).request(pool.name(to), "echo", new byte[bytes]);
    }

    @Test
    void lossCostsOnlyTheLostSegments() {
        SimulatedClusters pool = echoing(SimulatedClusters.of(2).loss(0.05));
        assertEquals(4_000_000, pool.await(echo(pool, 1, 4_000_000), LONG).length);
        assertEquals(4_000_000 / 0.95, (double) pool.simulation().node(0).streamBytesSent(), 60_000);
    }
}
