package dev.hearsay.learning;

import java.util.Arrays;

/**
 * The arithmetic of averaging: the own values move towards each peer's, by that peer's share of all ages.
 *
 * <p>One peer could ruin the result in two ways. It could send huge values, so each difference from the own values is shortened to at
 * most the median length. It could claim a huge age, so ages are capped at the second highest. With honest peers at distances of 1 and
 * 2, a liar at 1,000 therefore counts as one at 2. A peer that answers alone cannot be compared with any other, and is not clipped.
 */
final class MergeRule {
    private MergeRule() {}

    /** Returns the second highest of at least two ages. */
    static long ageCap(long[] ages) {
        long[] sorted = ages.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length - 2];
    }

    /** Returns each age's share. A model that has seen no samples has none, unless that is true of all. */
    static double[] shares(long[] ages) {
        long cap = Math.max(1, ageCap(ages));
        double[] weights =
                Arrays.stream(ages).mapToDouble(age -> Math.min(age, cap)).toArray();
        double total = Arrays.stream(weights).sum();
        return Arrays.stream(weights)
                .map(weight -> total == 0 ? 1.0 / ages.length : weight / total)
                .toArray();
    }

    /** Subtracts the own values from a peer's, and returns the length of the difference. It is finite only if all elements are. */
    static double subtract(float[] theirs, float[] own, int count) {
        for (int i = 0; i < count; i++) {
            theirs[i] -= own[i];
        }
        double squares = 0;
        for (int i = 0; i < count; i++) {
            squares += (double) theirs[i] * theirs[i];
        }
        return Math.sqrt(squares);
    }

    /** Adds the clipped and weighted differences to the own values. */
    static void add(float[] own, int count, float[][] differences, double[] lengths, double[] shares) {
        double[] sorted = lengths.clone();
        Arrays.sort(sorted);
        // Of two, the shorter: their mean would be a liar's to choose.
        double median = sorted[(sorted.length - 1) / 2];
        for (int peer = 0; peer < lengths.length; peer++) {
            double clipping = lengths[peer] > median ? median / lengths[peer] : 1;
            addScaled(own, differences[peer], (float) (shares[peer] * clipping), count);
        }
    }

    private static void addScaled(float[] sum, float[] values, float factor, int count) {
        for (int i = 0; i < count; i++) {
            sum[i] += factor * values[i];
        }
    }
}
