package dev.hearsay.experiment.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Corrects for multiple tests: if nothing has changed, the chance that any test is called significant is at most
 * {@link #LEVEL}.
 *
 * <p>Tests that could not be significant with any outcome, since they have too few values that differ, are set aside
 * first (Tarone 1990); among the others Holm's procedure (1979) decides.
 */
final class Correction {
    /** How often, at most, a comparison of results that do not differ calls anything a change. */
    static final double LEVEL = 0.05;

    private final double[] adjusted;
    private final boolean[] tested;

    /** Judges all tests of one comparison. */
    Correction(List<Judgement> tests) {
        int share = 1;
        while (attainable(tests, LEVEL / share) > share) {
            share++;
        }
        tested = new boolean[tests.size()];
        adjusted = new double[tests.size()];
        Arrays.fill(adjusted, 1);
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < tests.size(); i++) {
            tested[i] = tests.get(i).attainable() <= LEVEL / share;
            if (tested[i]) {
                order.add(i);
            }
        }
        order.sort(Comparator.comparingDouble(i -> tests.get(i).p()));
        double before = 0;
        for (int i = 0; i < order.size(); i++) {
            double p = tests.get(order.get(i)).p() * (order.size() - i);
            before = Math.max(before, Math.min(1, p));
            adjusted[order.get(i)] = before;
        }
    }

    private static long attainable(List<Judgement> tests, double level) {
        return tests.stream().filter(test -> test.attainable() <= level).count();
    }

    /** Returns that test's p, adjusted for all the others. */
    double adjusted(int test) {
        return adjusted[test];
    }

    /** Returns whether the test could have been significant at all. */
    boolean tested(int test) {
        return tested[test];
    }

    boolean significant(int test) {
        return tested[test] && adjusted[test] <= LEVEL;
    }

    /**
     * Returns how many pairs each of that many tests needs to be significant, if all pairs differ in the same
     * direction.
     */
    static int pairsNeeded(int tests) {
        int pairs = 1;
        while (Math.scalb(2.0, -pairs) > LEVEL / Math.max(1, tests)) {
            pairs++;
        }
        return pairs;
    }
}
