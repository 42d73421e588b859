package dev.hearsay.examples.learning;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A small copy of {@code bench/run learning}, on generated images, so that it needs no data. */
@Tag("slow")
class AccuracyTest {
    private static final Images IMAGES = Images.generate(2400, 300);
    private static final double SERVER = 100 * Baselines.server(plan(false));

    private static Plan plan(boolean skewed) {
        return new Plan(IMAGES, 4, 5, skewed, 1);
    }

    /** On skewed data a member sees at most four classes, and half of the members eight. So only gossip among all gets above 80 %. */
    @ParameterizedTest
    @CsvSource({"true, NONE, 5", "true, SPLIT, 15", "false, AWAY, 5", "false, LIAR, 5"})
    void gossipComesWithinSomePointsOfAServer(boolean skewed, Fault fault, double points) {
        double gossip = 100
                * SimulatedRun.run(plan(skewed), fault, Progress.NONE).stream()
                        .mapToDouble(Double::doubleValue)
                        .average()
                        .orElseThrow();
        assertTrue(gossip >= Math.max(80, SERVER - points), "gossip " + gossip + ", server " + SERVER);
    }
}
