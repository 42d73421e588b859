package dev.hearsay.api.node.state;

import dev.hearsay.api.Propagation;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts how long writes took to come here, in buckets that grow by about the factor two. Thread-safe. */
public final class DelayHistogram {
    private static final List<Long> BOUNDS =
            List.of(1L, 2L, 5L, 10L, 20L, 50L, 100L, 200L, 500L, 1_000L, 2_000L, 5_000L, 10_000L, 20_000L, 60_000L);

    private final long[] counts = new long[BOUNDS.size() + 1];
    private long sum;
    /** Null after a write. An agent reads each second, and mostly finds no change. */
    private @Nullable Propagation snapshot;

    /** A write has come; its writer's clock may be ahead. */
    public synchronized void count(long millis) {
        long delay = Math.max(0, millis);
        int bucket = 0;
        while (bucket < BOUNDS.size() && delay > BOUNDS.get(bucket)) {
            bucket++;
        }
        counts[bucket]++;
        sum += delay;
        snapshot = null;
    }

    /** What was counted so far. */
    public synchronized Propagation snapshot() {
        if (snapshot == null) {
            snapshot = new Propagation(BOUNDS, Arrays.stream(counts).boxed().toList(), sum);
        }
        return snapshot;
    }
}
