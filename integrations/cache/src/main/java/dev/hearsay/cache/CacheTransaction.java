package dev.hearsay.cache;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The caches as one transaction of the source uses them. {@linkplain ClusterCaches#beginTransaction Begin} it before
 * the transaction's first query, and end it after the commit or rollback. Not thread-safe.
 *
 * <p>A transaction may read its own changes, so others get the values that it loads only after its commit. It may
 * also read from a snapshot, so a value that it loads is not kept if its key was invalidated after the begin. Its
 * invalidations take effect at once, and again at the end. If the member leaves between a write and the end, the other
 * instances clear their caches.
 */
public final class CacheTransaction {
    private final ClusterCaches caches;
    private final Publisher publisher;
    private final UnknownCommits unknown;
    private final long mark;
    private final Entries.Owner owner;

    private final Set<Invalidation> writes = new LinkedHashSet<>();
    private final List<Runnable> repeats = new ArrayList<>();

    CacheTransaction(ClusterCaches caches, Publisher publisher, UnknownCommits unknown, long mark, boolean readOnly) {
        this.caches = caches;
        this.publisher = publisher;
        this.unknown = unknown;
        this.mark = mark;
        this.owner = new Entries.Owner(readOnly);
    }

    /** Returns this transaction's view of the {@linkplain ClusterCaches#cache cache} with that name, for use until the end. */
    public <K, V> ClusterCache<K, V> cache(String name) {
        return caches.<K, V>cache(name).view(mark, this);
    }

    /**
     * Ends the transaction after its commit: invalidates the written keys again, and keeps the other values that it has
     * loaded.
     *
     * @throws IllegalStateException if there are such keys, and the member has left
     */
    public void end() {
        end(true);
    }

    /** Like {@link #end}, after a rollback. It drops what the transaction has loaded, which may include its own changes. */
    public void endAfterRollback() {
        end(false);
    }

    /**
     * Like {@link #endAfterRollback}, after a commit that has failed and may still take effect. The invalidations are
     * repeated once in each {@link ClusterCaches.Builder#maxStaleness}, until a minute or
     * {@link ClusterCaches.Builder#giveUpAfter} has passed, or the caches close.
     */
    public void endWithUnknownOutcome() {
        writes.forEach(unknown::add);
        end(false);
    }

    private void end(boolean committed) {
        try {
            repeats.forEach(Runnable::run);
        } finally {
            owner.end(committed);
            if (!writes.isEmpty()) {
                writes.clear();
                repeats.clear();
                publisher.endWrite();
            }
        }
    }

    Entries.Owner owner() {
        return owner;
    }

    boolean hasWrites() {
        return !writes.isEmpty();
    }

    boolean hasWritten(int cache, long key) {
        return writes.contains(new Invalidation(cache, key))
                || writes.contains(new Invalidation(cache, Invalidation.ALL_KEYS));
    }

    void onWrite(Invalidation invalidation, Runnable repeat) {
        if (writes.isEmpty()) {
            publisher.beginWrite();
        }
        writes.add(invalidation);
        repeats.add(repeat);
    }
}
