package dev.hearsay.core.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Prng;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class KnownCoordinatesTest {
    private static final int MOST = 5;

    /** The first four have the same hash code. */
    private static final List<String> NAMES = List.of("AaAa", "AaBB", "BBAa", "BBBB", "", "a", "b", "c", "d");

    @Property(tries = 100)
    void it_holds_what_a_map_holds_that_forgets_the_oldest(@ForAll long seed) {
        Prng random = new Prng(seed);
        KnownCoordinates known = new KnownCoordinates(MOST);
        Map<String, Coordinate> expected = new LinkedHashMap<>();
        for (int step = 0; step < 100; step++) {
            String name = NAMES.get(random.below(NAMES.size()));
            Coordinate said = anywhere(random);
            expected.remove(name);
            expected.put(name, said);
            String oldest =
                    expected.size() > MOST ? expected.keySet().iterator().next() : null;
            expected.remove(oldest);

            assertEquals(oldest, known.put(name, said));
            if (random.below(4) == 0) {
                String gone = NAMES.get(random.below(NAMES.size()));
                expected.remove(gone);
                known.remove(gone);
            }
            NAMES.forEach(each -> assertEquals(expected.get(each), known.get(each)));
        }
    }

    private static Coordinate anywhere(Prng random) {
        double[] vector = new double[Coordinate.DIMENSIONS];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = random.nextInt() / 3.0;
        }
        return Coordinate.of(vector, random.nextInt(), random.nextInt(), random.nextInt());
    }
}
