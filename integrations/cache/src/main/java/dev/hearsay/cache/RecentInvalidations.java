package dev.hearsay.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a key may have been invalidated since a mark was taken, also in a cache that did not exist then. Keys
 * share a fixed number of slots, and a collision costs one fill. Thread-safe.
 */
final class RecentInvalidations {
    /** The mark of a reader that sees the present. */
    static final long NO_MARK = Long.MAX_VALUE;

    private static final int SLOT_BITS = 12;

    private final AtomicLong count = new AtomicLong();
    private final AtomicLongArray latest = new AtomicLongArray(1 << SLOT_BITS);
    private final AtomicLong latestClear = new AtomicLong();

    /** For each slot, who has made its latest invalidation, and the last one that anybody else has made. Guarded by this. */
    private final @Nullable Object[] writers = new Object[1 << SLOT_BITS];

    private final long[] beforeWriter = new long[1 << SLOT_BITS];

    long mark() {
        return count.get();
    }

    /** Call it before revoking leases. A load takes its lease first and asks afterwards, so it cannot miss both. */
    synchronized void add(Invalidation invalidation, @Nullable Object writer) {
        int slot = slot(invalidation.cache(), invalidation.key());
        beforeWriter[slot] = latestOfOthers(slot, writer);
        writers[slot] = writer;
        latest.set(slot, count.incrementAndGet());
    }

    /** Like {@link #add}. Returns a mark that overlooks this invalidation and the writer's earlier ones, but no other of its key since the given mark. */
    synchronized long addOwn(Invalidation invalidation, long mark, @Nullable Object writer) {
        boolean raced = latestClear.get() > mark
                || latestOfOthers(slot(invalidation.cache(), Invalidation.ALL_KEYS), writer) > mark
                || latestOfOthers(slot(invalidation.cache(), invalidation.key()), writer) > mark;
        add(invalidation, writer);
        return raced ? mark : mark();
    }

    private long latestOfOthers(int slot, @Nullable Object writer) {
        return writer != null && writer.equals(writers[slot]) ? beforeWriter[slot] : latest.get(slot);
    }

    /** Like {@link #add}, for all keys of all caches. */
    synchronized void addClear() {
        latestClear.set(count.incrementAndGet());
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
