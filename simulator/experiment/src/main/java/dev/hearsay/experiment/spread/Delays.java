package dev.hearsay.experiment.spread;

import java.util.Arrays;

/** Times in nanoseconds, to be sorted. Not thread-safe. */
public final class Delays {
    private long[] all = new long[1024];
    private int count;

    /** Adds a delay. */
    public void add(long nanos) {
        if (count == all.length) {
            all = Arrays.copyOf(all, 2 * count);
        }
        all[count++] = nanos;
    }

    /** Adds all of the other's delays. */
    public void addAll(Delays other) {
        for (int i = 0; i < other.count; i++) {
            add(other.all[i]);
        }
    }

    /** Returns how many there are. */
    public int count() {
        return count;
    }

    /** Returns the time that this share, 0 to 1, of all does not exceed, in milliseconds; NaN if there is none. */
    public double millis(double share) {
        Arrays.sort(all, 0, count);
        return count == 0 ? Double.NaN : all[Math.max(0, (int) Math.ceil(count * share) - 1)] / 1e6;
    }
}
