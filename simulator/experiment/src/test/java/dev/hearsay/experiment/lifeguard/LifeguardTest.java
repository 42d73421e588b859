package dev.hearsay.experiment.lifeguard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The small form of Lifeguard's experiment: fixed seeds, virtual time. */
@Tag("slow")
class LifeguardTest {
    private static final List<Anomaly> ANOMALIES =
            List.of(new Anomaly(32, 8, 16_384, 1_024, 60), new Anomaly(32, 8, 32_768, 64, 60));

    private static long falsePositives(Variant variant) {
        return LongStream.rangeClosed(1, 4)
                .parallel()
                .map(seed -> ANOMALIES.stream()
                        .mapToLong(anomaly -> anomaly.run(variant, seed).falsePositives())
                        .sum())
                .sum();
    }

    /** Section V: Lifeguard has a few percent of SWIM's false positives. Ours knows that its own packets do not leave. */
    @Test
    void lifeguard_has_fewer_false_positives_than_swim_and_hearsay_fewer_than_lifeguard_at_a_lower_alpha() {
        long swim = falsePositives(Variant.swim(5));
        long lifeguard = falsePositives(Variant.lifeguard(2));
        long hearsay = falsePositives(Variant.hearsay(2));
        String all = "SWIM 5: " + swim + ", Lifeguard 2: " + lifeguard + ", Hearsay 2: " + hearsay;
        assertTrue(falsePositives(Variant.lifeguard(5)) < swim, all);
        assertTrue(lifeguard > 0 && hearsay < lifeguard, all);
    }
}
