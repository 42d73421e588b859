package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import dev.hearsay.api.Codec;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first keys of a load are announced, and the others relayed. None is left to a periodic exchange. */
class LastKeysTest {
    @Seeded(2)
    @ParameterizedTest
    @CsvSource({"25, 16000", "16, 60000", "500, 2000"})
    void thirdMemberHasTheWholeLoadAtOnce(int keys, int bytes, RandomSeeds seeds) {
        Map<String, byte[]> load = new TreeMap<>();
        for (int key = 0; key < keys; key++) {
            load.put("k" + key, new byte[bytes]);
        }
        for (long seed : seeds) {
            try (var all = SimulatedClusters.of(3).seed(seed).start().joinAll(ofMinutes(1))) {
                for (int writer = 0; writer < all.size(); writer++) {
                    String name = "map" + writer;
                    all.run(ofMillis(10_130));
                    var _ = all.cluster(writer).state().map(name, Codec.BYTES).putAll(load);
                    all.await(
                            "a member lacks keys of the load",
                            () -> all.clusters().stream()
                                    .allMatch(each ->
                                            each.state().map(name, Codec.BYTES).size() == keys),
                            ofMillis(100));
                }
            }
        }
    }
}
