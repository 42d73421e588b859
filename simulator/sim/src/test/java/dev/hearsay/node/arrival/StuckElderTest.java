package dev.hearsay.node.arrival;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StuckElderTest {
    /** The older of two newcomers hears of ready members through the younger one, but cannot fetch from them. */
    @ParameterizedTest
    @CsvSource({"3, 0, 5", "4, 0, 5", "4, 1, 5", "6, 0, 5", "9, 1, 5", "12, 0, 150", "12, 1, 150", "12, 2, 150"})
    void bothBecomeReadyThroughTheOneThatReachesTheCluster(int members, long seed, int seconds) {
        try (SimulatedClusters pool = SimulatedClusters.of(members)
                .seed(seed)
                .seeds(0, 1, 2)
                .bootstrapWaits()
                .start()) {
            pool.run(ofSeconds(20));
            pool.cluster(0).state().map("m", Codec.TEXT).put("k", "v").join();
            pool.run(ofSeconds(1));
            for (int other = 2; other < members; other++) {
                pool.cutLink(0, other);
            }
            pool.crash(0).crash(1).run(ofSeconds(45));

            pool.restart(0);
            pool.restart(1);

            pool.await(
                    CompletableFuture.allOf(
                            pool.cluster(0).ready(), pool.cluster(1).ready()),
                    ofSeconds(seconds));
            assertEquals("v", pool.cluster(0).state().map("m", Codec.TEXT).get("k"));
        }
    }

    @Tag("slow")
    @Seeded
    @ParameterizedTest
    @CsvSource({"3, 5", "4, 5", "6, 5", "9, 5", "12, 150"})
    void bothBecomeReadyWithAnySeed(int members, int seconds, RandomSeeds seeds) {
        seeds.forEach(seed -> bothBecomeReadyThroughTheOneThatReachesTheCluster(members, seed, seconds));
    }
}
