package dev.hearsay.experiment.compare;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.hipparchus.util.CombinatoricsUtils;

/**
 * The Mann-Whitney test (1947; Wilcoxon's rank sum) of two groups. Ties get the mean of their ranks. Up to
 * {@value #MAX_EXACT} values in all, it uses the exact distribution of these ranks, and beyond that a normal
 * distribution with the same deviation.
 */
final class RankSum {
    static final int MAX_EXACT = 40;

    private RankSum() {}

    /** Judges two groups, each of at least one value. */
    static Judgement of(double[] before, double[] after) {
        int all = before.length + after.length;
        double[] pooled = Arrays.copyOf(before, all);
        System.arraycopy(after, 0, pooled, before.length, after.length);
        int[] ranks = SignedRank.doubledRanks(pooled);
        int sum = Arrays.stream(ranks, before.length, all).sum();
        boolean same = Arrays.stream(pooled).distinct().count() == 1;
        double p = 1;
        double attainable = 1;
        if (!same && all <= MAX_EXACT) {
            SubsetSums sums = SubsetSums.choices(ranks, after.length);
            p = sums.twoSided(sum);
            attainable =
                    Math.min(sums.twoSided(end(ranks, after.length, 1)), sums.twoSided(end(ranks, after.length, -1)));
        } else if (!same) {
            p = normal(ranks, sum, after.length);
            attainable = Math.min(1, 2 / choices(all, after.length));
        }
        return Judgement.of(
                "Mann-Whitney",
                p,
                attainable,
                Long.compare(sum, (long) after.length * (all + 1)),
                OrderedPairs.differences(before, after),
                skipped(before.length, after.length));
    }

    /** Returns the greatest sum of {@code taken} ranks, or the least. */
    private static int end(int[] ranks, int taken, int sign) {
        return sign
                * Arrays.stream(ranks)
                        .map(rank -> -sign * rank)
                        .sorted()
                        .limit(taken)
                        .map(rank -> -rank)
                        .sum();
    }

    private static double normal(int[] doubledRanks, int doubledSum, int taken) {
        int all = doubledRanks.length;
        double mean = (all + 1) / 2.0;
        double squares = 0;
        for (int rank : doubledRanks) {
            squares += (rank / 2.0 - mean) * (rank / 2.0 - mean);
        }
        double variance = (double) taken * (all - taken) / (all * (all - 1.0)) * squares;
        return SignedRank.normalTail(Math.abs(doubledSum / 2.0 - taken * mean), Math.sqrt(variance));
    }

    private static double choices(int all, int taken) {
        return Math.exp(CombinatoricsUtils.binomialCoefficientLog(all, taken));
    }

    private static long skipped(int before, int after) {
        int all = before + after;
        if (all > MAX_EXACT) {
            double deviation = Math.sqrt((double) before * after * (all + 1.0) / 12);
            return SignedRank.normalBelow((double) before * after / 2, deviation);
        }
        int[] ranks = IntStream.rangeClosed(1, all).toArray();
        int least = after * (after + 1) / 2;
        int below = SignedRank.below(SubsetSums.choices(ranks, after));
        return below < least ? -1 : below - least;
    }
}
