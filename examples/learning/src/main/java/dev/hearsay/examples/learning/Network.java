package dev.hearsay.examples.learning;

import static dev.hearsay.examples.learning.Images.CLASSES;
import static dev.hearsay.examples.learning.Images.PIXELS;

import dev.hearsay.examples.learning.Images.Image;
import dev.hearsay.learning.Tensors;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A classifier with 784 inputs, 64 ReLUs and 10 outputs, trained by gradient descent on the cross-entropy. The inner loops add one array
 * to another, which the JIT compiler vectorizes. They skip black pixels and inactive units. Not thread-safe.
 */
final class Network {
    private static final int HIDDEN = 64;

    private final Layer hidden = new Layer("hidden", PIXELS, HIDDEN);
    private final Layer output = new Layer("output", HIDDEN, CLASSES);
    private final float[] pixels = new float[PIXELS];

    /** Draws the first weights as PyTorch does. Members should share the seed. */
    Network(long seed) {
        Random random = new Random(seed);
        hidden.randomize(random);
        output.randomize(random);
    }

    /** Takes one step with the batch's mean gradient. */
    void train(List<Image> batch, float rate) {
        float[] hiddenError = new float[HIDDEN];
        for (Image image : batch) {
            float[] error = softmax(forward(image));
            error[image.label] -= 1;
            for (int unit = 0; unit < HIDDEN; unit++) {
                hiddenError[unit] = hidden.values[unit] > 0 ? dot(output.weights[unit], error) : 0;
            }
            output.addGradient(hidden.values, error);
            hidden.addGradient(pixels, hiddenError);
        }
        hidden.descend(rate / batch.size());
        output.descend(rate / batch.size());
    }

    /** Returns the share of images that get the right class. */
    double accuracy(List<Image> images) {
        int right = 0;
        for (Image image : images) {
            right += indexOfMax(forward(image)) == image.label ? 1 : 0;
        }
        return (double) right / images.size();
    }

    Tensors save() {
        return output.save(hidden.save(Tensors.builder())).build();
    }

    void load(Tensors tensors) {
        hidden.load(tensors);
        output.load(tensors);
    }

    private float[] forward(Image image) {
        for (int i = 0; i < PIXELS; i++) {
            pixels[i] = (image.pixels[i] & 0xff) * (1f / 255);
        }
        float[] units = hidden.apply(pixels);
        for (int unit = 0; unit < HIDDEN; unit++) {
            units[unit] = Math.max(0, units[unit]);
        }
        return output.apply(units);
    }

    private static float[] softmax(float[] values) {
        float max = values[indexOfMax(values)];
        float sum = 0;
        for (int i = 0; i < values.length; i++) {
            // Unlike Math.exp, this gives the same bits on every machine.
            values[i] = (float) StrictMath.exp(values[i] - max);
            sum += values[i];
        }
        for (int i = 0; i < values.length; i++) {
            values[i] /= sum;
        }
        return values;
    }

    private static int indexOfMax(float[] values) {
        int best = 0;
        for (int i = 1; i < values.length; i++) {
            best = values[i] > values[best] ? i : best;
        }
        return best;
    }

    private static float dot(float[] a, float[] b) {
        float sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum;
    }

    /** A fully connected layer. */
    private static final class Layer {
        final String name;
        /** A row for each input. */
        final float[][] weights;
        /** A row for each output. */
        final float[][] gradient;

        final float[] bias;
        final float[] biasGradient;
        final float[] values;
        final int[] active;

        Layer(String name, int inputs, int outputs) {
            this.name = name;
            weights = new float[inputs][outputs];
            gradient = new float[outputs][inputs];
            bias = new float[outputs];
            biasGradient = new float[outputs];
            values = new float[outputs];
            active = new int[inputs + 1];
        }

        void randomize(Random random) {
            float bound = (float) (1 / Math.sqrt(weights.length));
            for (float[] row : weights) {
                for (int i = 0; i < row.length; i++) {
                    row[i] = (2 * random.nextFloat() - 1) * bound;
                }
            }
        }

        float[] apply(float[] input) {
            int count = 0;
            for (int i = 0; i < input.length; i++) {
                // Inputs are never negative, so this counts those that are not zero, without a branch to mispredict.
                active[count] = i;
                count += -Float.floatToRawIntBits(input[i]) >>> 31;
            }
            System.arraycopy(bias, 0, values, 0, bias.length);
            for (int k = 0; k + 1 < count; k += 2) {
                addTwo(values, input[active[k]], weights[active[k]], input[active[k + 1]], weights[active[k + 1]]);
            }
            if (count % 2 == 1) {
                int last = active[count - 1];
                addTwo(values, input[last], weights[last], 0, weights[last]);
            }
            return values;
        }

        void addGradient(float[] input, float[] error) {
            for (int out = 0; out < error.length; out++) {
                // Smaller errors change nothing, and their products would be subnormal numbers, which are slow.
                if (Math.abs(error[out]) > 1e-12f) {
                    add(gradient[out], error[out], input);
                    biasGradient[out] += error[out];
                }
            }
        }

        void descend(float rate) {
            // Two outputs at a time halve the passes over the weights. Both layers have an even number.
            for (int out = 0; out < bias.length; out += 2) {
                float[] one = gradient[out];
                float[] other = gradient[out + 1];
                for (int in = 0; in < one.length; in++) {
                    float[] row = weights[in];
                    row[out] -= rate * one[in];
                    row[out + 1] -= rate * other[in];
                }
                Arrays.fill(one, 0);
                Arrays.fill(other, 0);
            }
            add(bias, -rate, biasGradient);
            Arrays.fill(biasGradient, 0);
        }

        Tensors.Builder save(Tensors.Builder tensors) {
            float[] flat = new float[weights.length * bias.length];
            for (int in = 0; in < weights.length; in++) {
                System.arraycopy(weights[in], 0, flat, in * bias.length, bias.length);
            }
            return tensors.put(name + ".weight", flat, weights.length, bias.length)
                    .put(name + ".bias", bias, bias.length);
        }

        void load(Tensors tensors) {
            float[] flat = tensors.floats(name + ".weight");
            for (int in = 0; in < weights.length; in++) {
                System.arraycopy(flat, in * bias.length, weights[in], 0, bias.length);
            }
            System.arraycopy(tensors.floats(name + ".bias"), 0, bias, 0, bias.length);
        }

        private static void add(float[] sum, float factor, float[] row) {
            for (int i = 0; i < sum.length; i++) {
                sum[i] += factor * row[i];
            }
        }

        /** Two rows at a time halve the overhead of so short a loop. */
        private static void addTwo(float[] sum, float a, float[] one, float b, float[] other) {
            for (int i = 0; i < sum.length; i++) {
                sum[i] += a * one[i] + b * other[i];
            }
        }
    }
}
