package dev.hearsay.api;

import java.time.Duration;
import java.util.List;

/**
 * How long writes of other members took to become readable here, as a histogram since this member started. A delay is the
 * difference between the writer's clock and this member's. It counts as zero if the writer's clock is ahead. Writes
 * from before the start do not count.
 *
 * @param boundsMillis the upper bounds of the buckets in milliseconds, ascending; the last bucket has none
 * @param counts the number of writes in each bucket, one more than there are bounds
 * @param sumMillis the sum of all delays
 */
public record Propagation(List<Long> boundsMillis, List<Long> counts, long sumMillis) {
    /** Returns the number of writes. */
    public long count() {
        return counts.stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Returns the delay that this share of all writes did not exceed: the upper bound of its bucket, or the greatest
     * bound for the last bucket. Zero without writes.
     *
     * @param share 0 to 1
     * @throws IllegalArgumentException if the share is out of range
     */
    public Duration quantile(double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("share is " + share + ": must be 0 to 1");
        }
        double rank = share * count();
        long seen = 0;
        for (int i = 0; i < counts.size(); i++) {
            seen += counts.get(i);
            if (seen > 0 && seen >= rank) {
                return Duration.ofMillis(boundsMillis.get(Math.min(i, boundsMillis.size() - 1)));
            }
        }
        return Duration.ZERO;
    }
}
