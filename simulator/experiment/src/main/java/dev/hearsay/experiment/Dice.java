package dev.hearsay.experiment;

import dev.hearsay.core.Prng;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Random choices, the same for the same seed on every JVM. */
public final class Dice {
    private final Prng random;

    public Dice(long seed) {
        random = new Prng(seed);
    }

    /** Returns true with a chance of that many percent. */
    public boolean chance(int percent) {
        return random.below(100) < percent;
    }

    /** Draws a number uniformly, both ends included. */
    public int between(int least, int most) {
        return least + random.below(most - least + 1);
    }

    /** Draws a number, both ends included, with each order of magnitude equally likely. */
    public long spread(long least, long most) {
        double low = StrictMath.log((double) least);
        double high = StrictMath.log((double) most);
        double even = random.below(1 << 20) / (double) ((1 << 20) - 1);
        return Math.min(most, Math.max(least, Math.round(StrictMath.exp(low + (high - low) * even))));
    }

    @SafeVarargs
    public final <T> T pick(T... choices) {
        return choices[random.below(choices.length)];
    }

    public <T> T pick(List<T> choices) {
        return choices.get(random.below(choices.size()));
    }

    /** Draws an index in proportion to its weight. */
    public int weighted(int... weights) {
        int at = random.below(Arrays.stream(weights).sum());
        int index = 0;
        while (at >= weights[index]) {
            at -= weights[index];
            index++;
        }
        return index;
    }

    /** Draws a duration in the notation of scenario files, with each order of magnitude equally likely. */
    public String millis(long least, long most) {
        return millis(spread(least, most));
    }

    public static String millis(long millis) {
        return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
    }

    /** Draws a share from 0.1 % up to that many percent, with each order of magnitude equally likely. */
    public String percent(int most) {
        return String.format(Locale.ROOT, "%.1f %%", spread(1, most * 10L) / 10.0);
    }

    public long nextLong() {
        return random.nextLong();
    }
}
