package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Pool;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class JoinedTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(1).seeds(0).start();

    @Test
    void aNodeThatIsItsOnlySeedWaitsForNobody() {
        Cluster first = clusters.crash(1).crash(0).restart(0);

        clusters.await(Pool.of(first).joined(), Duration.ofSeconds(1));

        assertEquals(List.of(first.self()), Pool.of(first).liveMembers());
    }

    @Test
    void aNewcomerWaitsForItsSeedAndThenHasTheState() {
        clusters.run(MINUTE).crash(1).isolate(1);
        clusters.await(clusters.cluster(0).state().map("m", Codec.TEXT).put("k", "v"), MINUTE);
        Cluster newcomer = clusters.restart(1);
        CompletableFuture<String> read = Pool.of(newcomer)
                .joined()
                .thenApply(done -> newcomer.state().map("m", Codec.TEXT).get("k"));

        clusters.run(MINUTE);
        assertFalse(read.isDone());
        assertEquals(2, clusters.cluster(0).members().size());
        assertEquals(
                List.of(clusters.cluster(0).self()),
                Pool.of(clusters.cluster(0)).liveMembers());

        assertEquals("v", clusters.heal().await(read, MINUTE));
    }
}
