package dev.hearsay.bench.learning;

import dev.hearsay.learning.Tensors;
import dev.hearsay.learning.WirePrecision;
import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;

/** What is lost on the way between members. */
final class Wires {
    private Wires() {}

    /** Four members add 2e-5 to weights of about 0.05, fifty times. Returns the share of that movement in the final model. */
    static double survivingSteps(WirePrecision precision, long seed) {
        int steps = 50;
        float step = 2e-5f;
        float[] first = gaussian(new Random(seed), 10_000, 0.05);
        Sites sites = new Sites(4, seed, Network.lan(), precision, (member, model) -> {
            float[] values = model.floats("w");
            for (int i = 0; i < values.length; i++) {
                values[i] += step;
            }
            return vector(values);
        });
        float[] last = sites.run(vector(first), steps).floats("w");
        return IntStream.range(0, last.length)
                        .mapToDouble(i -> last[i] - first[i])
                        .average()
                        .orElseThrow()
                / (steps * step);
    }

    /** Five members average 8 MB five times at 2 Mbit/s. Returns the share of the 75 possible pulls that were merged. */
    static double pullsOnThinLinks(long seed) {
        Network thin = Network.fixed(Duration.ofMillis(20)).withBandwidth(250_000);
        Sites sites = new Sites(5, seed, thin, WirePrecision.EXACT, (member, model) -> model);
        sites.run(vector(new float[2_000_000]), 5);
        return sites.mergedPulls() / 75.0;
    }

    static float[] gaussian(Random random, int count, double deviation) {
        float[] values = new float[count];
        for (int i = 0; i < count; i++) {
            values[i] = (float) (deviation * random.nextGaussian());
        }
        return values;
    }

    static Tensors vector(float[] values) {
        return Tensors.builder().put("w", values, values.length).build();
    }
}
