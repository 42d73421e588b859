package dev.hearsay.bench.learning;

import dev.hearsay.examples.learning.Baselines;
import dev.hearsay.learning.Tensors;
import dev.hearsay.learning.WirePrecision;
import dev.hearsay.sim.Network;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/** Four sites learn a random class for each of their own 2,048 customers, in one table of 8,192 rows under a fixed linear head. */
final class Embeddings {
    private static final int SITES = 4;
    private static final int ROWS = 8192;
    private static final int WIDTH = 64;
    private static final int CLASSES = 10;
    private static final int STEPS = 20;
    private static final float RATE = 0.3f;

    private final long seed;
    private final int[] labels;
    private final float[] head;
    private final Tensors first;

    Embeddings(long seed) {
        Random random = new Random(seed);
        this.seed = seed;
        this.labels = random.ints(ROWS, 0, CLASSES).toArray();
        this.head = Wires.gaussian(random, CLASSES * WIDTH, 0.125);
        this.first = Wires.vector(Wires.gaussian(random, ROWS * WIDTH, 0.1));
    }

    double gossip() {
        return fit(new Sites(SITES, seed, Network.lan(), WirePrecision.EXACT, this::train).run(first, STEPS));
    }

    double server() {
        Tensors model = first;
        for (int step = 0; step < STEPS; step++) {
            Tensors last = model;
            model = Baselines.scaledSum(
                    IntStream.range(0, SITES)
                            .mapToObj(site -> train(site, last))
                            .toList(),
                    site -> 1.0 / SITES);
        }
        return fit(model);
    }

    private Tensors train(int site, Tensors model) {
        float[] table = model.floats("w");
        for (int row = site * ROWS / SITES; row < (site + 1) * ROWS / SITES; row++) {
            double[] odds = odds(table, row);
            double sum = Arrays.stream(odds).sum();
            for (int label = 0; label < CLASSES; label++) {
                float error = (float) (odds[label] / sum) - (label == labels[row] ? 1 : 0);
                for (int i = 0; i < WIDTH; i++) {
                    table[row * WIDTH + i] -= RATE * error * head[label * WIDTH + i];
                }
            }
        }
        return Wires.vector(table);
    }

    private double[] odds(float[] table, int row) {
        double[] odds = new double[CLASSES];
        for (int label = 0; label < CLASSES; label++) {
            float logit = 0;
            for (int i = 0; i < WIDTH; i++) {
                logit += table[row * WIDTH + i] * head[label * WIDTH + i];
            }
            odds[label] = StrictMath.exp(logit);
        }
        return odds;
    }

    private double fit(Tensors model) {
        float[] table = model.floats("w");
        int right = 0;
        for (int row = 0; row < ROWS; row++) {
            double[] odds = odds(table, row);
            right += odds[labels[row]] == Arrays.stream(odds).max().orElseThrow() ? 1 : 0;
        }
        return (double) right / ROWS;
    }
}
