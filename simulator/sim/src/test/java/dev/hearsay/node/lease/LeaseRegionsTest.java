package dev.hearsay.node.lease;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.Zones;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three regions, 150 ms apart, each with one voter and many candidates. */
@Tag("slow")
class LeaseRegionsTest implements OneSeed {
    private static final int MEMBERS = 45;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aLeaseMovesInTimeWhenItsRegionIsLost(int region) {
        Network line = Network.lan().withLatency(Latency.uniform(ofMillis(74), ofMillis(76)));
        Zones regions = Zones.of(
                        IntStream.range(0, MEMBERS).map(node -> node % 3).toArray())
                .between(0, 1, line)
                .between(1, 2, line)
                .between(0, 2, line);
        SimulatedClusters clusters = SimulatedClusters.of(MEMBERS)
                .seed(seed() + region)
                .zones(regions)
                .voters(0, 1, 2)
                .together()
                .start()
                .run(ofSeconds(8));
        clusters.await(clusters.cluster(3 + region).leases().hold("job"), ofSeconds(10));
        CompletableFuture<?>[] waiting = IntStream.range(6, MEMBERS)
                .mapToObj(node -> clusters.cluster(node).leases().hold("job"))
                .toArray(CompletableFuture<?>[]::new);
        clusters.run(ofMillis(7100));
        IntStream.range(0, MEMBERS).filter(node -> node % 3 == region).forEach(clusters::powerOff);
        clusters.await(CompletableFuture.anyOf(waiting), ofMillis(5500));
    }
}
