package dev.hearsay.cache.spring;

import dev.hearsay.cache.CacheTransaction;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/**
 * One use of a cache by Spring, which tells a fill from a write as {@link HearsayCacheManager} describes. A thread-local
 * could not: it would outlive a method that throws, and miss a future that completes on another thread.
 */
final class CacheHandle extends AbstractValueAdaptingCache {
    private record Miss(Object key, Consumer<Object> fill) {}

    private final String name;
    private final ClusterCaches caches;
    private final ClusterCache<Object, Object> cache;
    private final @Nullable ConfirmationWait confirmation;
    private volatile boolean used;
    private volatile @Nullable Miss miss;

    CacheHandle(String name, ClusterCaches caches, @Nullable ConfirmationWait confirmation) {
        super(true);
        this.name = name;
        this.caches = caches;
        this.cache = caches.cache(name);
        this.confirmation = confirmation;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public Object getNativeCache() {
        return cache;
    }

    @Override
    protected @Nullable Object lookup(Object key) {
        Object stored = cache.getIfPresent(key);
        boolean first = !used;
        use();
        if (first && stored == null) {
            miss = new Miss(key, inTransaction().beginLoad(key));
        }
        return stored;
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        use();
        return this.<T>unwrap(inTransaction().get(key, same -> {
            try {
                return toStoreValue(loader.call());
            } catch (Exception e) {
                throw new ValueRetrievalException(key, loader, e);
            }
        }));
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        ValueWrapper hit = get(key);
        return hit == null ? null : CompletableFuture.completedFuture(hit);
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        use();
        return inTransaction()
                .getAsync(key, same -> loader.get().thenApply(this::toStoreValue))
                .thenApply(this::unwrap);
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        Miss before = miss;
        use();
        if (before != null && before.key().equals(key)) {
            before.fill().accept(toStoreValue(value));
        } else {
            inTransaction().put(key, toStoreValue(value));
            confirm();
        }
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        use();
        AtomicBoolean absent = new AtomicBoolean();
        Object stored = inTransaction().get(key, same -> {
            absent.set(true);
            return toStoreValue(value);
        });
        return absent.get() ? null : toValueWrapper(stored);
    }

    @Override
    public void evict(Object key) {
        use();
        inTransaction().invalidate(key);
        confirm();
    }

    @Override
    public void clear() {
        use();
        inTransaction().invalidateAll();
        confirm();
    }

    /**
     * A transaction repeats its writes as evictions at its end. Until the commit, others can load the old value again,
     * and what the transaction loads is wrong after a rollback. The commit releases the row's lock, so a second put could
     * overwrite the next writer's value.
     */
    private ClusterCache<Object, Object> inTransaction() {
        CacheTransaction transaction = Transactions.current(caches);
        return transaction == null ? cache : transaction.cache(name);
    }

    private void confirm() {
        if (confirmation != null) {
            Transactions.onceAfterCommit(confirmation);
        }
    }

    private void use() {
        // Threads that share a handle should only read these fields.
        if (!used) {
            used = true;
        } else if (miss != null) {
            miss = null;
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Spring's caches are untyped.
    private <T> @Nullable T unwrap(@Nullable Object stored) {
        return (T) fromStoreValue(stored);
    }
}
