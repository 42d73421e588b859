package dev.hearsay.node.text;

import java.util.Collection;

/** Guesses which word somebody meant who has mistyped it. */
public final class NearestWord {
    private NearestWord() {}

    /** The nearest of those words, without regard to case; empty if none is near. */
    public static String word(String typed, Collection<String> among) {
        String best = "";
        int least = Math.max(2, typed.length() / 3) + 1;
        for (String each : among) {
            int distance = distance(typed, each);
            if (distance < least) {
                least = distance;
                best = each;
            }
        }
        return best;
    }

    /** How many letters to change, add or drop, or neighbors to swap (Damerau), without regard to case. */
    static int distance(String one, String other) {
        int[][] costs = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    costs[i][j] = i + j;
                    continue;
                }
                int replaced = costs[i - 1][j - 1] + (one.regionMatches(true, i - 1, other, j - 1, 1) ? 0 : 1);
                costs[i][j] = Math.min(replaced, Math.min(costs[i - 1][j], costs[i][j - 1]) + 1);
                if (one.regionMatches(true, i - 1, other, j - 2, 1)
                        && one.regionMatches(true, i - 2, other, j - 1, 1)) {
                    costs[i][j] = Math.min(costs[i][j], costs[i - 2][j - 2] + 1);
                }
            }
        }
        return costs[one.length()][other.length()];
    }
}
