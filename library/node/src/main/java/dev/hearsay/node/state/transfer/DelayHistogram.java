package dev.hearsay.node.state.transfer;

import dev.hearsay.api.Propagation;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts how long writes took to arrive, in buckets that roughly double. The loop counts, and any thread reads. */
public final class DelayHistogram {
    private static final List<Long> BOUNDS =
            List.of(1L, 2L, 5L, 10L, 20L, 50L, 100L, 200L, 500L, 1_000L, 2_000L, 5_000L, 10_000L, 20_000L, 60_000L);

    private static final long[] LIMITS =
            BOUNDS.stream().mapToLong(Long::longValue).toArray();

    /** The loop's counts since {@link #publish}. A lock for each write would slow the loop. */
    private final int[] recent = new int[LIMITS.length + 1];

    private long recentSum;

    private final long[] counts = new long[recent.length];
    private long sum;

    /** Null after a write. An agent reads each second, and mostly finds no change. */
    private @Nullable Propagation snapshot;

    /** On the loop: counts a delay, which is negative if the writer's clock is ahead. */
    public void count(long millis) {
        long delay = Math.max(0, millis);
        int bucket = 0;
        while (bucket < LIMITS.length && delay > LIMITS[bucket]) {
            bucket++;
        }
        recent[bucket]++;
        recentSum += delay;
    }

    /** On the loop: lets others see what was counted. */
    public synchronized void publish() {
        for (int bucket = 0; bucket < recent.length; bucket++) {
            counts[bucket] += recent[bucket];
            recent[bucket] = 0;
        }
        sum += recentSum;
        recentSum = 0;
        snapshot = null;
    }

    /** Returns the published counts. */
    public synchronized Propagation snapshot() {
        if (snapshot == null) {
            snapshot = new Propagation(BOUNDS, Arrays.stream(counts).boxed().toList(), sum);
        }
        return snapshot;
    }
}
