package dev.hearsay.cache.spring;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides at which misses a large Hibernate session is compared, so that a batch's time stays linear in its rows. Storing one value takes two
 * comparisons of all rows, before and after its load. Thread-safe.
 *
 * <p>A session has a credit of rows, to which each miss adds a little. That suits a batch whose keys all differ, and gain nothing from a
 * cache. A key that misses again is likely to keep coming, as a tax rate does in a report. So a bounded number of such keys get their
 * comparisons for free.
 */
final class ComparisonBudget {
    /** What a miss adds to the credit. A session that is no larger needs no budget. */
    static final int ROWS_PER_MISS = 20;

    /** These three are guesses. */
    private static final int FIRST_ROWS = 20_000;

    private static final int MAX_FREE_KEYS = 256;
    private static final int MAX_REMEMBERED_KEYS = 4096;

    /** How often each key has missed, by its hash. A collision only wastes a free comparison, or withholds one. */
    private final Map<Integer, Integer> misses = new HashMap<>();

    private long credit = FIRST_ROWS;
    private int freeKeys;

    /** Returns whether the session, which has that many rows, may be compared for this miss. */
    synchronized boolean onMiss(int key, int rows) {
        credit += ROWS_PER_MISS;
        if (credit > 0 || freeKeys == MAX_FREE_KEYS) {
            return credit > 0;
        }
        if (misses.size() == MAX_REMEMBERED_KEYS) {
            misses.clear();
        }
        // Only once for each key: if its value is not stored even then, it would use up the other keys' turns.
        if (misses.merge(key, 1, Integer::sum) != 2) {
            return false;
        }
        freeKeys++;
        credit += 2L * rows;
        return true;
    }

    /** Counts a comparison of that many rows. */
    synchronized void spend(int rows) {
        credit -= rows;
    }
}
