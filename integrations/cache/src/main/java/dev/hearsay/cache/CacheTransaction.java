package dev.hearsay.cache;

import java.util.ArrayList;
import java.util.List;

/**
 * The caches as one transaction of the source uses them. {@linkplain ClusterCaches#beginTransaction Begin} it before
 * the transaction's first query, and end it after the commit or rollback. Not thread-safe.
 *
 * <p>A transaction may read from a snapshot, so a value that it loads is not kept if its key was invalidated after the
 * begin. Its writes take effect at once, and the end invalidates their keys again. If the member leaves between a write
 * and the end, the other instances clear their caches.
 */
public final class CacheTransaction {
    private record Write(Invalidation invalidation, Runnable repeat) {}

    private final ClusterCaches caches;
    private final Publisher publisher;
    private final UnknownCommits unknown;
    private final long mark;
    private final List<Write> writes = new ArrayList<>();

    CacheTransaction(ClusterCaches caches, Publisher publisher, UnknownCommits unknown, long mark) {
        this.caches = caches;
        this.publisher = publisher;
        this.unknown = unknown;
        this.mark = mark;
    }

    /** Returns this transaction's view of the {@linkplain ClusterCaches#cache cache} with that name, for use until the end. */
    public <K, V> ClusterCache<K, V> cache(String name) {
        return caches.<K, V>cache(name).in(this);
    }

    /**
     * Invalidates the written keys again, after a commit or a rollback.
     *
     * @throws IllegalStateException if there are such keys, and the member has left
     */
    public void end() {
        if (writes.isEmpty()) {
            return;
        }
        try {
            writes.forEach(write -> write.repeat().run());
        } finally {
            writes.clear();
            publisher.endWrite();
        }
    }

    /**
     * Like {@link #end}, after a commit that has failed and may still take effect. The invalidations are repeated once in
     * each {@link ClusterCaches.Builder#maxStaleness}, until {@link ClusterCaches.Builder#giveUpAfter} has passed or the
     * caches close.
     */
    public void endWithUnknownOutcome() {
        writes.forEach(write -> unknown.add(write.invalidation()));
        end();
    }

    long mark() {
        return mark;
    }

    void onWrite(Invalidation invalidation, Runnable repeat) {
        if (writes.isEmpty()) {
            publisher.beginWrite();
        }
        writes.add(new Write(invalidation, repeat));
    }
}
