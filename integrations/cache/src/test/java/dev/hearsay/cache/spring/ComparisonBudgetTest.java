package dev.hearsay.cache.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonBudgetTest {
    /** A batch looks one key up for each row. Comparing at every miss would take up to 200,000 comparisons. */
    @ParameterizedTest
    @CsvSource({
        "4000, 30, true, 60, 60",
        "100000, 200, true, 400, 400",
        "100000, 3000, true, 100000, 540",
        "100000, 100000, true, 100000, 24",
        "100000, 30, false, 100000, 84"
    })
    void aBatchComparesItsSessionABoundedNumberOfTimes(
            int rows, int keys, boolean stores, int maxLoads, int maxComparisons) {
        ComparisonBudget budget = new ComparisonBudget();
        Set<Integer> cache = new HashSet<>();
        int loads = 0;
        int comparisons = 0;
        for (int row = 0; row < rows; row++) {
            int key = row % keys;
            if (!cache.contains(key)) {
                loads++;
                if (budget.onMiss(key, rows)) {
                    budget.spend(2 * rows);
                    comparisons += 2;
                    var _ = stores && cache.add(key);
                }
            }
        }
        assertTrue(loads <= maxLoads && comparisons <= maxComparisons, loads + " loads, " + comparisons + " times");
    }
}
