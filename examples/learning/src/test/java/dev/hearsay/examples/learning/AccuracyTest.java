package dev.hearsay.examples.learning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A small copy of {@code bench/run learning}, on generated images, so that it needs no data. */
@Tag("slow")
class AccuracyTest {
    private static final Images IMAGES = Images.generate(2400, 300);
    private static final double SERVER = 100 * Baselines.server(plan(false), Progress.NONE);

    private static Plan plan(boolean skewed) {
        return new Plan(
                IMAGES, 4, skewed ? Shares.TWO_CLASSES : Shares.EVEN, Speeds.EQUAL, Plan.Schedule.ofEpochs(5), 1);
    }

    /** On skewed data a member sees at most four classes, and half of the members eight. So only gossip among all gets above 80 %. */
    @ParameterizedTest
    @CsvSource({"true, NONE, 5", "true, SPLIT, 15", "false, AWAY, 5", "false, LIAR, 5"})
    void gossipComesWithinSomePointsOfAServer(boolean skewed, Fault fault, double points) {
        double gossip = 100
                * SimulatedRun.run(plan(skewed), fault, model -> model, Progress.NONE).stream()
                        .mapToDouble(Double::doubleValue)
                        .average()
                        .orElseThrow();
        assertTrue(gossip >= Math.max(80, SERVER - points), "gossip " + gossip + ", server " + SERVER);
    }

    /** Without pace, the member at half speed has too little weight here, and the model lacks a tenth. Alone it gets a fifth right. */
    @ParameterizedTest
    @CsvSource({"WITHIN_A_FIFTH, PT0S, 3", "ONE_AT_HALF, PT0S, 12", "ONE_AT_HALF, PT1M, 3"})
    void unequalSitesEndWithOneModelNearAServers(Speeds speeds, Duration pace, double points) {
        Plan plan = new Plan(IMAGES, 5, Shares.OWN_CLASSES, speeds, Plan.Schedule.ofEpochs(8), 1);
        List<Double> gossip = SimulatedRun.run(plan, Fault.NONE, model -> model.withPace(pace), Progress.NONE);
        assertEquals(Collections.nCopies(5, gossip.get(0)), gossip);
        assertEquals(Baselines.server(plan, Progress.NONE), gossip.get(0), points / 100);
    }
}
