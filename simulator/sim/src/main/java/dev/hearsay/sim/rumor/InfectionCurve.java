package dev.hearsay.sim.rumor;

import dev.hearsay.core.Bounds;
import java.util.Arrays;

/** How many nodes have heard, over time. Immutable. */
public final class InfectionCurve {
    private final long[] times;

    /** Takes over the array of arrival times, in ascending order. */
    InfectionCurve(long[] times) {
        this.times = times;
    }

    /** Returns the number of informed nodes, including the source. */
    public int informed() {
        return times.length;
    }

    /** Returns how many nodes had heard at that moment, in virtual nanoseconds since the rumor began. */
    public int informedAt(long nanos) {
        int low = 0;
        int high = times.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (times[middle] <= nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns when that many nodes had heard, in virtual nanoseconds since the rumor began.
     *
     * @throws IllegalArgumentException if the number is not 1 to {@link #informed}
     */
    public long nanosUntil(int nodes) {
        return times[Bounds.range("nodes", nodes, 1, times.length) - 1];
    }

    /**
     * Returns the mean arrival time over informed nodes other than the source, in virtual nanoseconds, or 0 if there
     * are none.
     */
    public double meanNanos() {
        double sum = 0;
        for (long time : times) {
            sum += time;
        }
        return times.length < 2 ? 0 : sum / (times.length - 1);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof InfectionCurve that && Arrays.equals(times, that.times);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(times);
    }

    @Override
    public String toString() {
        return times.length + " informed";
    }
}
