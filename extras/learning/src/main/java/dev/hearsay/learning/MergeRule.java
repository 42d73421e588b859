package dev.hearsay.learning;

import java.util.Arrays;

/**
 * The arithmetic of averaging: values move from an origin towards each member's, by that member's share of all weights.
 *
 * <p>One member could ruin the result with huge values. So differences from the origin are clipped to the median length,
 * and the whole move is at most that long. With honest peers at distances of 1 and 2, a liar at 1,000 counts as one at 2. Lengths are
 * those of the whole model: within one block, the only member that trains it would always be an outlier.
 */
final class MergeRule {
    /** An outlier is more than this many times as far away as the median. A guess, which honest members seldom exceed. */
    private static final double OUTLIER = 3;

    private MergeRule() {}

    /** Returns the second highest number, or the only one. */
    static long secondHighest(long[] numbers) {
        long[] sorted = numbers.clone();
        Arrays.sort(sorted);
        return sorted[Math.max(0, sorted.length - 2)];
    }

    /** Returns each weight's share. A model that has seen no samples has none, unless that is true of all. */
    static double[] shares(long[] weights, Trust trust) {
        long cap = trust == Trust.NONE ? Math.max(1, secondHighest(weights)) : Long.MAX_VALUE;
        double[] capped = Arrays.stream(weights)
                .mapToDouble(weight -> Math.min(weight, cap))
                .toArray();
        double total = Arrays.stream(capped).sum();
        return Arrays.stream(capped)
                .map(weight -> total == 0 ? 1.0 / weights.length : weight / total)
                .toArray();
    }

    /** Subtracts the origin from the values. Equal infinities, as in a mask, differ by zero. */
    static void subtract(float[] values, float[] origin, int count) {
        for (int i = 0; i < count; i++) {
            values[i] = values[i] == origin[i] ? 0 : values[i] - origin[i];
        }
    }

    /** Returns the sum of squares, which is finite only if all values are. */
    static double squares(float[] values, int count) {
        double squares = 0;
        for (int i = 0; i < count; i++) {
            squares += (double) values[i] * values[i];
        }
        return squares;
    }

    /** Returns the median. Of two in the middle it takes the shorter: their mean could be a liar's to choose. */
    static double median(double[] lengths) {
        double[] sorted = lengths.clone();
        Arrays.sort(sorted);
        return sorted[(sorted.length - 1) / 2];
    }

    /** Writes the median of the rows at each position. */
    static void medians(float[][] rows, int count, float[] medians) {
        float[] column = new float[rows.length];
        for (int i = 0; i < count; i++) {
            for (int row = 0; row < rows.length; row++) {
                column[row] = rows[row][i];
            }
            Arrays.sort(column);
            medians[i] = column[(rows.length - 1) / 2];
        }
    }

    static boolean isOutlier(double length, double median) {
        return length > OUTLIER * median;
    }

    static void addScaled(float[] sum, float[] values, double factor, int count) {
        float narrow = (float) factor;
        for (int i = 0; i < count; i++) {
            sum[i] += narrow * values[i];
        }
    }
}
