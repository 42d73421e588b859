package dev.hearsay.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Tells whether a key may have been invalidated since a mark was taken, also in a cache that did not exist then. Keys
 * share a fixed number of slots, and a collision costs one fill. Thread-safe.
 */
final class RecentInvalidations {
    private static final int SLOT_BITS = 12;

    private final AtomicLong count = new AtomicLong();
    private final AtomicLongArray latest = new AtomicLongArray(1 << SLOT_BITS);
    private final AtomicLong latestClear = new AtomicLong();

    long mark() {
        return count.get();
    }

    /** Call it before revoking leases. A load takes its lease first and asks afterwards, so it cannot miss both. */
    void add(Invalidation invalidation) {
        latest.accumulateAndGet(slot(invalidation.cache(), invalidation.key()), count.incrementAndGet(), Math::max);
    }

    /** Like {@link #add}, for all keys of all caches. */
    void addClear() {
        latestClear.accumulateAndGet(count.incrementAndGet(), Math::max);
    }

    boolean hasSince(long mark, int cache, long key) {
        return latestClear.get() > mark
                || latest.get(slot(cache, Invalidation.ALL_KEYS)) > mark
                || latest.get(slot(cache, key)) > mark;
    }

    private static int slot(int cache, long key) {
        return (int) (((key + cache) * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - SLOT_BITS));
    }
}
