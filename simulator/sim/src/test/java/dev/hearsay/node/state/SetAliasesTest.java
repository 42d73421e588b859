package dev.hearsay.node.state;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State.SharedSet;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two releases share a set. The later one writes one more field after each element. */
class SetAliasesTest {
    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).together().start();
    private int decodings;
    private final SharedSet<String> earlier = set(0, "");
    private final SharedSet<String> later = set(1, ",weight=0");

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void eachReleaseFindsAndRemovesWhatItLists() {
        assertFalse(later.contains("red"));
        earlier.add("red").join();
        later.add("blue").join();
        clusters.run(ofSeconds(1));
        assertTrue(later.contains("red") && earlier.contains("blue"));
        assertTrue(later.remove("red").join() && earlier.remove("blue").join());
        assertFalse(later.contains("red") || earlier.contains("blue"));
        clusters.run(ofSeconds(1));
        assertEquals(List.of(), earlier.all());
    }

    @Test
    void anElementInTwoFormsCountsOnceAndGoesAtOnce() {
        earlier.add("red").join();
        later.add("red").join();
        clusters.run(ofSeconds(1));
        assertEquals(List.of("red"), later.all());
        assertEquals(1, later.size());
        assertTrue(later.remove("red").join());
        assertEquals(0, later.size());
    }

    @Test
    void aMissDecodesOnlyWhatIsNew() {
        for (int i = 0; i < 200; i++) {
            assertFalse(later.contains("e" + i));
            later.add("e" + i).join();
        }
        assertTrue(decodings <= 200, decodings + " decodings");
    }

    @Test
    void aReaderThatHasMissedManyAdditionsLooksAgain() {
        assertFalse(later.contains("e0"));
        for (int i = 0; i < 5000; i++) {
            var _ = earlier.add("e" + i);
        }
        clusters.run(ofSeconds(5));
        assertTrue(later.contains("e0"));
    }

    private SharedSet<String> set(int member, String fields) {
        return clusters.cluster(member)
                .state()
                .set("tags", Codec.of(name -> Codec.TEXT.encode(name + fields), bytes -> {
                    decodings++;
                    return Codec.TEXT.decode(bytes).replaceFirst(",.*", "");
                }));
    }
}
