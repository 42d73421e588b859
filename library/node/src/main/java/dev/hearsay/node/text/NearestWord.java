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

    /** How many letters to change, add or drop (Levenshtein), without regard to case. */
    static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                boolean same = Character.toLowerCase(one.charAt(i - 1)) == Character.toLowerCase(other.charAt(j - 1));
                int replaced = diagonal + (same ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[other.length()];
    }
}
