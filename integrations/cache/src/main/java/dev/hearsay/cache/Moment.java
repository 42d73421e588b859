package dev.hearsay.cache;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A point in the order of the invalidations that an instance has seen. What was read from the source at that point is
 * current only if its key has not been invalidated since. Thread-safe.
 *
 * <p><b>Internal:</b> it serves the package for Spring, and may change in any release.
 */
public final class Moment {
    private final ClusterCaches caches;
    private final long mark;

    private Moment(ClusterCaches caches, long mark) {
        this.caches = caches;
        this.mark = mark;
    }

    /** Returns the present. */
    public static Moment now(ClusterCaches caches) {
        return new Moment(caches, caches.mark());
    }

    /** Returns a view that neither keeps nor shares a load unless the condition holds at its begin. A hit does not ask. */
    public static <K, V> ClusterCache<K, V> keepingLoadsIf(BooleanSupplier condition, ClusterCache<K, V> cache) {
        return cache.keepingLoadsIf(condition);
    }

    /** Returns a view whose writes do not keep a {@link #put} of the same writer from storing. Null counts as another writer each time. */
    public static <K, V> ClusterCache<K, V> writingAs(@Nullable Object writer, ClusterCache<K, V> cache) {
        return cache.writingAs(writer);
    }

    /** Fills a key unless it has a value, even one of an open transaction. Returns that value, or null. Atomic. */
    public static <K, V> @Nullable V putIfAbsent(ClusterCache<K, V> cache, K key, V value) {
        return cache.putIfAbsent(key, value);
    }

    /** Returns whether this is a moment of those caches. */
    public boolean isOf(ClusterCaches other) {
        return caches == other;
    }

    /** Returns the other moment if there is one, and it is earlier. Otherwise returns this one. */
    public Moment orEarlier(@Nullable Moment other) {
        return other != null && other.mark < mark ? other : this;
    }

    /** Begins a transaction that may read what the source had at this moment. A read-only one shares its loads at once. */
    public CacheTransaction beginTransaction(boolean readOnly) {
        return caches.beginTransaction(mark, readOnly);
    }

    /** Returns a view of a cache whose loads may read what the source had at this moment. */
    public <K, V> ClusterCache<K, V> cache(String name) {
        return caches.<K, V>cache(name).view(mark, null);
    }

    /** Returns that view, with loads that may read what the source had at this moment. */
    public <K, V> ClusterCache<K, V> mark(ClusterCache<K, V> view) {
        return view.since(mark);
    }

    /** Puts a value that was committed after this moment. If anybody else has written the key since, it only invalidates. */
    public <K, V> void put(String cache, K key, V value) {
        put(cache, key, value, null);
    }

    /** Like {@link #put(String, Object, Object)}, but overlooks the writes of that {@linkplain #writingAs writer}. */
    public <K, V> void put(String cache, K key, V value, @Nullable Object writer) {
        caches.<K, V>cache(cache).writingAs(writer).putUnlessWrittenSince(mark, key, value);
    }
}
