package dev.hearsay.cache;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.stats.CacheStats;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A local cache whose invalidations reach the caches with its name on all instances. Values never leave this JVM.
 * Change the source of a value first, then invalidate it. {@link ClusterCaches} states the guarantee.
 *
 * <p>Thread-safe. No method waits for the network. Keys must not change, and cannot be arrays. Invalidating a key
 * of an {@linkplain ClusterCaches.Builder#keyType unknown type} clears this cache on the other instances. Writes
 * throw {@link IllegalStateException} when the caches are closed or the leaving member refuses writes.
 *
 * @param <K> the keys
 * @param <V> the values
 */
public final class ClusterCache<K, V> {
    private final Entries<K, V> entries;
    private final KeyDigest digest;
    private final Freshness freshness;
    private final Publisher publisher;
    private final RecentInvalidations recent;

    /** Loads may read what the source had at this mark. */
    private final long mark;

    private final @Nullable CacheTransaction transaction;
    private final BooleanSupplier keepsLoad;

    /** Writes with the same writer do not race each other. */
    private final @Nullable Object writer;

    ClusterCache(
            Entries<K, V> entries,
            KeyDigest digest,
            Freshness freshness,
            Publisher publisher,
            RecentInvalidations recent,
            long mark,
            @Nullable CacheTransaction transaction,
            BooleanSupplier keepsLoad,
            @Nullable Object writer) {
        this.entries = entries;
        this.digest = digest;
        this.freshness = freshness;
        this.publisher = publisher;
        this.recent = recent;
        this.mark = mark;
        this.transaction = transaction;
        this.keepsLoad = keepsLoad;
        this.writer = writer;
    }

    ClusterCache<K, V> view(long since, @Nullable CacheTransaction user) {
        return new ClusterCache<>(entries, digest, freshness, publisher, recent, since, user, keepsLoad, writer);
    }

    ClusterCache<K, V> since(long other) {
        return view(other, transaction);
    }

    ClusterCache<K, V> keepingLoadsIf(BooleanSupplier condition) {
        return new ClusterCache<>(entries, digest, freshness, publisher, recent, mark, transaction, condition, writer);
    }

    ClusterCache<K, V> writingAs(@Nullable Object other) {
        return new ClusterCache<>(entries, digest, freshness, publisher, recent, mark, transaction, keepsLoad, other);
    }

    /** Returns the cached value, or null if there is none or it is still loading. */
    public @Nullable V getIfPresent(K key) {
        Entries.Entry<V> entry = find(key);
        return entry != null && entry.value.isDone() && !entry.value.isCompletedExceptionally()
                ? entry.value.join()
                : null;
    }

    /**
     * Returns the cached value, or loads it on this thread. Concurrent callers share one load and its exception. Null
     * is returned but not cached. A load does not affect other instances.
     *
     * @throws IllegalStateException if the loader asks for the key that it loads
     */
    public @Nullable V get(K key, Function<? super K, ? extends @Nullable V> loader) {
        requireNonNull(loader, "loader is null");
        Entries.Entry<V> entry = find(key);
        if (entry == null) {
            entry = load(key, same -> CompletableFuture.completedFuture(loader.apply(same)));
        }
        return await(entry);
    }

    /** Fills a key unless it has a value, even one of an open transaction. Returns that value, or null. Atomic. */
    @Nullable V putIfAbsent(K key, V value) {
        Entries.Entry<V> known = find(key);
        if (known == null && usable()) {
            known = entries.claim(key, digest.of(key), value, transaction == null ? null : transaction.owner());
        }
        return known == null ? null : await(known);
    }

    private @Nullable V await(Entries.Entry<V> entry) {
        if (entry.loader == Thread.currentThread()) {
            throw new IllegalStateException("a loader has asked for the key that it loads");
        }
        try {
            return entry.value.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Like {@link #get}, but does not wait for the load. Cancelling the result does not cancel the load. */
    public CompletableFuture<V> getAsync(K key, Function<? super K, ? extends CompletionStage<V>> loader) {
        requireNonNull(loader, "loader is null");
        Entries.Entry<V> entry = find(key);
        return (entry == null ? load(key, loader) : entry).value.copy();
    }

    /**
     * Begins a load that the caller runs itself, such as a bulk load. Call it before reading the source.
     *
     * @return caches the value that any thread passes to it, unless the key was invalidated or filled in between. It
     *     need not be called
     */
    public Consumer<V> beginLoad(K key) {
        Entries.Entry<V> entry = newEntry(key);
        return value -> {
            entry.value.complete(requireNonNull(value, "value is null"));
            if (usable()) {
                entries.offer(key, entry);
            }
        };
    }

    /**
     * Caches a changed value here, and invalidates the key on the other instances. The value counts as current at this
     * call. Use {@link #invalidate} if another writer may have changed the source again.
     */
    public void put(K key, V value) {
        requireNonNull(value, "value is null");
        if (transaction == null) {
            putUnlessWrittenSince(RecentInvalidations.NO_MARK, key, value);
        } else if (entries.isClaimed(key, transaction.owner())) {
            invalidate(key);
            putIfAbsent(key, value);
        } else {
            invalidate(key);
            beginLoad(key).accept(value);
        }
    }

    /** Of two racing writers, each sees the other's invalidation either here, or afterwards as an eviction. */
    void putUnlessWrittenSince(long since, K key, V value) {
        long identity = digest.of(key);
        long written = recent.addOwn(new Invalidation(entries.nameDigest(), identity), since, writer);
        long current = since == RecentInvalidations.NO_MARK ? since : written;
        boolean kept = usable() && keepsLoad.getAsBoolean();
        entries.replace(key, identity, value, () -> kept && !recent.hasSince(current, entries.nameDigest(), identity));
        publish(identity);
    }

    /** Removes a key here at once, and on the other instances soon. */
    public void invalidate(K key) {
        long identity = digest.of(key);
        if (transaction == null) {
            recent.add(new Invalidation(entries.nameDigest(), identity), writer);
            entries.invalidate(key, identity);
        } else {
            Entries.Owner owner = transaction.owner();
            note(identity, cache -> cache.invalidateAgain(key, identity, owner));
            entries.invalidate(key, identity, owner, false);
        }
        publish(identity);
    }

    private void invalidateAgain(K key, long identity, Entries.Owner owner) {
        recent.add(new Invalidation(entries.nameDigest(), identity), writer);
        entries.invalidate(key, identity, owner, true);
        publish(identity);
    }

    /** Removes all keys here at once, and on the other instances soon. */
    public void invalidateAll() {
        note(Invalidation.ALL_KEYS, ClusterCache::invalidateAll);
        entries.invalidate(Invalidation.ALL_KEYS);
        publish(Invalidation.ALL_KEYS);
    }

    /** Returns the approximate number of entries on this instance. */
    public long estimatedSize() {
        return entries.estimatedSize();
    }

    /**
     * Returns Caffeine's hits, misses and evictions, if the spec has {@code recordStats}. Each stored value counts as a
     * successful load. Loads are not timed.
     */
    public CacheStats stats() {
        return entries.stats();
    }

    /** A transaction's write outdates snapshots only at its end. Until then, the transaction may cache the key itself. */
    private void note(long key, Consumer<ClusterCache<K, V>> write) {
        Invalidation invalidation = new Invalidation(entries.nameDigest(), key);
        if (transaction == null) {
            recent.add(invalidation, writer);
        } else {
            transaction.onWrite(invalidation, () -> write.accept(view(RecentInvalidations.NO_MARK, null)));
        }
    }

    private void publish(long key) {
        publisher.add(new Invalidation(entries.nameDigest(), key));
    }

    private boolean usable() {
        return publisher.active() && freshness.check();
    }

    private Entries.@Nullable Entry<V> find(K key) {
        requireNonNull(key, "key is null");
        Entries.Entry<V> entry = usable() ? entries.find(key) : null;
        return entry != null && mayUse(key, entry) ? entry : null;
    }

    /** A transaction that has written a key must not get the old value, which others may have loaded again. */
    private boolean mayUse(K key, Entries.Entry<V> entry) {
        if (entry.isReleased()) {
            return false;
        }
        if (transaction == null) {
            return entry.isCommitted();
        }
        return entry.owner == transaction.owner()
                || (entry.isCommitted()
                        && !(transaction.hasWrites() && transaction.hasWritten(entries.nameDigest(), digest.of(key))));
    }

    private Entries.Entry<V> newEntry(K key) {
        long identity = digest.of(key);
        Entries.Lease lease = entries.lease(key, identity);
        boolean kept = !recent.hasSince(mark, entries.nameDigest(), identity) && keepsLoad.getAsBoolean();
        return new Entries.Entry<>(
                kept ? lease : entries.revokedLease(key), transaction == null ? null : transaction.owner());
    }

    private Entries.Entry<V> load(K key, Function<? super K, ? extends CompletionStage<V>> loader) {
        Entries.Entry<V> entry = newEntry(key);
        Entries.Entry<V> shared = usable() ? entries.offer(key, entry) : entry;
        if (shared != entry && mayUse(key, shared)) {
            return shared;
        }
        entry.loader = Thread.currentThread();
        // thenCompose turns whatever the loader throws into a failure.
        CompletableFuture<V> loading = CompletableFuture.completedFuture(key).thenCompose(loader);
        entry.loader = null;
        var _ = loading.whenComplete((value, failure) -> {
            if (value == null) {
                entries.remove(key, entry);
            }
            if (failure == null) {
                entry.value.complete(value);
            } else {
                entry.value.completeExceptionally(failure);
            }
        });
        return entry;
    }
}
