package dev.hearsay.experiment.compare;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.hipparchus.distribution.continuous.NormalDistribution;
import org.hipparchus.stat.ranking.NaNStrategy;
import org.hipparchus.stat.ranking.NaturalRanking;
import org.hipparchus.stat.ranking.TiesStrategy;

/**
 * Wilcoxon's signed-rank test (1945) of pairs. Pairs that do not differ are left out of the test, but not of the
 * estimate. Ties get the mean of their ranks. Up to {@value #MAX_EXACT} pairs, it uses the exact distribution of these
 * ranks, and beyond that a normal distribution with the same deviation.
 *
 * <p>Hipparchus has this test too, but enumerates all subsets (a billion for 30 pairs) and ignores ties, which are
 * common among counts.
 */
final class SignedRank {
    static final int MAX_EXACT = 60;

    private SignedRank() {}

    /** Judges differences, at least one. */
    static Judgement of(double[] differences) {
        double[] changed = Arrays.stream(differences).filter(d -> d != 0).toArray();
        int[] ranks = doubledRanks(Arrays.stream(changed).map(Math::abs).toArray());
        int plus = 0;
        int all = 0;
        for (int i = 0; i < changed.length; i++) {
            plus += changed[i] > 0 ? ranks[i] : 0;
            all += ranks[i];
        }
        double p = changed.length == 0
                ? 1
                : changed.length <= MAX_EXACT ? SubsetSums.coins(ranks).twoSided(plus) : normal(ranks, plus, all);
        return Judgement.of(
                "Wilcoxon signed-rank",
                p,
                Math.min(1, Math.scalb(2.0, -changed.length)),
                Integer.compare(2 * plus, all),
                OrderedPairs.means(differences),
                skipped(differences.length));
    }

    /** Returns twice the ranks, which are whole numbers even where ties share a rank. */
    static int[] doubledRanks(double[] values) {
        if (values.length == 0) {
            return new int[0];
        }
        double[] ranks = new NaturalRanking(NaNStrategy.FAILED, TiesStrategy.AVERAGE).rank(values);
        return Arrays.stream(ranks).mapToInt(rank -> (int) Math.round(2 * rank)).toArray();
    }

    private static double normal(int[] doubledRanks, int plus, int all) {
        double variance = 0;
        for (int rank : doubledRanks) {
            variance += rank / 2.0 * (rank / 2.0) / 4;
        }
        return normalTail(Math.abs(plus / 2.0 - all / 4.0), Math.sqrt(variance));
    }

    /** Returns the two-sided p of a statistic on whole numbers, with a continuity correction of half a step. */
    static double normalTail(double distance, double deviation) {
        double z = Math.max(0, distance - 0.5) / deviation;
        return Math.min(1, 2 * new NormalDistribution(0, 1).cumulativeProbability(-z));
    }

    /**
     * Returns how many of the ordered means lie outside the confidence interval at either end; -1 if there are too few
     * pairs for an interval.
     */
    private static long skipped(int pairs) {
        if (pairs > MAX_EXACT) {
            double mean = pairs * (pairs + 1.0) / 4;
            double deviation = Math.sqrt(pairs * (pairs + 1.0) * (2.0 * pairs + 1) / 24);
            return normalBelow(mean, deviation);
        }
        int[] ranks = IntStream.rangeClosed(1, pairs).toArray();
        return below(SubsetSums.coins(ranks));
    }

    /** Returns the greatest sum whose lower tail is at most {@link Judgement#TAIL}, or -1. */
    static int below(SubsetSums sums) {
        int sum = -1;
        while (sums.atMost(sum + 1) <= Judgement.TAIL) {
            sum++;
        }
        return sum;
    }

    /** Approximates {@link #below} for sums that are normally distributed. */
    static long normalBelow(double mean, double deviation) {
        double z = new NormalDistribution(0, 1).inverseCumulativeProbability(1 - Judgement.TAIL);
        return (long) Math.floor(mean - z * deviation - 0.5);
    }
}
