package dev.hearsay.experiment.compare;

import java.util.Arrays;

/**
 * The distribution of the sum of a random subset of weights. That is the exact distribution of a rank statistic if
 * nothing has changed, ties included. It is computed by adding one weight after the other.
 */
final class SubsetSums {
    /** The probability of each sum, from 0. */
    private final double[] probabilities;

    private SubsetSums(double[] probabilities) {
        this.probabilities = probabilities;
    }

    /** Returns the distribution when a coin toss decides on each weight. */
    static SubsetSums coins(int[] weights) {
        double[] ways = new double[Arrays.stream(weights).sum() + 1];
        ways[0] = 1;
        int most = 0;
        for (int weight : weights) {
            most += weight;
            for (int s = most; s >= 0; s--) {
                ways[s] = (ways[s] + (s >= weight ? ways[s - weight] : 0)) / 2;
            }
        }
        return new SubsetSums(ways);
    }

    /** Returns the distribution when exactly {@code taken} weights are chosen at random. */
    static SubsetSums choices(int[] weights, int taken) {
        double[][] ways = new double[taken + 1][Arrays.stream(weights).sum() + 1];
        ways[0][0] = 1;
        int most = 0;
        for (int i = 0; i < weights.length; i++) {
            int weight = weights[i];
            most += weight;
            for (int k = Math.min(i + 1, taken); k >= 1; k--) {
                double[] with = ways[k];
                double[] without = ways[k - 1];
                for (int s = most; s >= weight; s--) {
                    with[s] += without[s - weight];
                }
            }
        }
        double[] counts = ways[taken];
        double all = Arrays.stream(counts).sum();
        return new SubsetSums(Arrays.stream(counts).map(count -> count / all).toArray());
    }

    /** Returns the probability of that sum or less. */
    double atMost(int sum) {
        double p = 0;
        for (int s = 0; s <= Math.min(sum, probabilities.length - 1); s++) {
            p += probabilities[s];
        }
        return p;
    }

    /** Returns the probability of that sum or more. */
    double atLeast(int sum) {
        double p = 0;
        for (int s = Math.max(sum, 0); s < probabilities.length; s++) {
            p += probabilities[s];
        }
        return p;
    }

    /** Returns twice the smaller tail that the sum is in, at most 1. */
    double twoSided(int sum) {
        return Math.min(1, 2 * Math.min(atMost(sum), atLeast(sum)));
    }
}
