package dev.hearsay.node.state;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State.SharedSet;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two releases share a set. The later one writes one more field after each element. */
class SetAliasesTest implements OneSeed {
    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).together().start();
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

    @Test
    void additionsToOtherSetsCostAMissNothing() {
        for (int i = 0; i < 100; i++) {
            later.add("e" + i).join();
        }
        assertFalse(later.contains("absent"));
        for (int i = 0; i < 5000; i++) {
            var _ = clusters.cluster(1).state().set("other" + i % 2, Codec.TEXT).add("e" + i);
        }
        clusters.run(ofSeconds(5));
        decodings = 0;
        assertFalse(later.contains("absent"));
        assertEquals(0, decodings);
    }

    @Test
    void aSetThatWasEmptyMeanwhileIsIndexedAgain() {
        earlier.add("red").join();
        assertTrue(later.contains("red"));
        later.clear().join();
        earlier.add("blue").join();
        assertTrue(later.contains("blue"));
        assertFalse(later.contains("red"));
    }

    /** Two members add and remove pairs in either order, and read between the changes. */
    @Seeded(5)
    void aSetOfUnorderedElementsAgreesWithJavasSet(long seed) {
        Codec<Set<String>> pairs = Codec.of(
                pair -> Codec.TEXT.encode("[" + String.join(",", pair) + "]"),
                bytes -> Set.of(
                        Codec.TEXT.decode(bytes).replaceAll("[\\[\\]]", "").split(",")));
        Random random = new Random(seed);
        Set<Set<String>> expected = new HashSet<>();
        for (int step = 0; step < 300; step++) {
            var set = clusters.cluster(random.nextInt(2)).state().set("pairs", pairs);
            var pair = new LinkedHashSet<>(List.of("a" + random.nextInt(3), "b" + random.nextInt(3)));
            Set<String> element = random.nextBoolean() ? pair : pair.reversed();
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    set.add(element).join();
                    expected.add(element);
                }
                case 2 ->
                    assertEquals(expected.remove(element), set.remove(element).join());
                case 3 -> assertEquals(expected.contains(element), set.contains(element));
                default ->
                    assertEquals(
                            List.of(expected.size(), expected.size()),
                            List.of(set.size(), set.all().size()));
            }
        }
    }

    @Test
    void listsInAnotherOrderStayOtherElements() {
        var routes = clusters.cluster(0)
                .state()
                .set(
                        "routes",
                        Codec.<List<String>>of(
                                route -> Codec.TEXT.encode(route.toString()),
                                bytes -> List.of(Codec.TEXT
                                        .decode(bytes)
                                        .replaceAll("[\\[\\] ]", "")
                                        .split(","))));
        // These two lists also have one hash.
        routes.add(List.of("Aa", "BB")).join();
        assertFalse(routes.contains(List.of("BB", "Aa")));
        routes.add(List.of("BB", "Aa")).join();
        assertEquals(2, routes.size());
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
