package dev.hearsay.cache.spring;

import dev.hearsay.cache.CacheTransaction;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.cache.Moment;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/**
 * One use of a cache by Spring, which tells a fill from a write as {@link HearsayCacheManager} describes. A thread-local
 * could not: it would outlive a method that throws, and miss a future that completes on another thread.
 *
 * <p>The handle of an annotation exists before its method runs, and hears from {@link CachedCall} how the method's own
 * transactions have ended.
 */
final class CacheHandle extends AbstractValueAdaptingCache {
    /** @param fill null if the application has made the look-up */
    private record Miss(Object key, Moment moment, @Nullable Consumer<Object> fill) {}

    private final String name;
    private final ClusterCaches caches;
    private final ClusterCache<Object, Object> cache;
    private final HearsayCacheManager manager;
    private final @Nullable Object writer = CachedCall.writer();

    /** The call in which this handle was opened. */
    private @Nullable CachedCall call;

    private volatile boolean used;
    private volatile @Nullable Miss miss;

    /** When the annotated method was called; null for other handles, and after the first use that depends on it. */
    private volatile @Nullable Moment called;

    private volatile Outcome outcome = Outcome.NONE;

    /** The thread of the annotated call, if the caller has a transaction that can write. */
    private volatile @Nullable Thread transactional;

    /** Whether that thread has made the first use. A future may complete on another one, outside the transaction. */
    private volatile boolean usedInTransaction;

    /** Evicts what the first use has written; null if there is none, or it has only read. */
    private volatile @Nullable Consumer<ClusterCache<Object, Object>> eviction;

    /** Whether that eviction came before the end of a transaction, as with {@code beforeInvocation}. */
    private volatile boolean evictedEarly;

    static CacheHandle open(String name, HearsayCacheManager manager) {
        CacheHandle handle = new CacheHandle(name, manager);
        handle.call = CachedCall.add(handle);
        if (handle.call != null) {
            handle.called = Moment.now(handle.caches);
            handle.transactional = Transactions.canWrite(handle.caches) ? Thread.currentThread() : null;
        }
        return handle;
    }

    private CacheHandle(String name, HearsayCacheManager manager) {
        super(true);
        this.name = name;
        this.manager = manager;
        this.caches = manager.caches();
        this.cache = caches.cache(name);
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
        ClusterCache<Object, Object> view = view();
        Object stored = view.getIfPresent(key);
        boolean first = !used;
        use(null);
        if (stored == null) {
            Moment now = Moment.now(caches);
            boolean fills = first && OwnMisses.isLookUpOfAnnotation();
            if (first) {
                miss = new Miss(key, now, fills ? forLoads(view).beginLoad(key) : null);
            }
            if (!fills) {
                manager.ownMisses().add(name, key, now);
            }
        }
        return stored;
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        use(null);
        Object stored = forLoads(view()).get(key, same -> {
            try {
                return toStoreValue(loader.call());
            } catch (Exception e) {
                throw new ValueRetrievalException(key, loader, e);
            }
        });
        evictIfUncommitted(key);
        return this.<T>unwrap(stored);
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        ValueWrapper hit = get(key);
        return hit == null ? null : CompletableFuture.completedFuture(hit);
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        use(null);
        CompletableFuture<Object> stored =
                forLoads(view()).getAsync(key, same -> loader.get().thenApply(this::toStoreValue));
        evictIfUncommitted(key);
        return stored.thenApply(this::unwrap);
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        Miss before = miss;
        Moment since = called;
        Outcome ended = since == null ? Outcome.NONE : outcome;
        use(same -> same.invalidate(key));
        called = null;
        Miss missed = before != null && before.key().equals(key) ? before : null;
        if (missed != null && missed.fill() != null) {
            if (!ended.mayHaveRolledBack()) {
                missed.fill().accept(toStoreValue(value));
            }
            return;
        }
        // The handle knows of its own miss even if a future has completed on another thread.
        Moment onThread = manager.ownMisses().take(name, key);
        Moment read = missed == null ? onThread : missed.moment();
        if (missed != null || (read != null && since == null)) {
            manager.ownMisses().onPutAfterMiss(name);
        }
        if (since != null) {
            putResult(key, toStoreValue(value), since.orEarlier(read), ended);
        } else if (read != null) {
            putAfterMiss(key, toStoreValue(value), read);
        } else {
            forWrites().put(key, toStoreValue(value));
        }
        confirm();
    }

    private void putAfterMiss(Object key, Object stored, Moment missed) {
        // The transaction's own evictions are no race. It may have read from a snapshot, which is as old as its begin.
        Object own = new Object();
        if (Transactions.afterCommit(caches, begun -> begun.put(name, key, stored, own))) {
            Moment.writingAs(own, forWrites()).put(key, stored);
        } else {
            missed.put(name, key, stored);
        }
    }

    /** Puts what an annotated method has returned. */
    private void putResult(Object key, Object stored, Moment call, Outcome ended) {
        // A session's rows may be as old as the session. Any commit, also an automatic one, lets the next writer in.
        Moment opened = OpenSessions.opened(caches);
        Moment since = opened != null && HibernateSessions.holdRows() ? opened : call;
        boolean outside = Transactions.current(caches) == null;
        // A future's result may arrive outside the caller's transaction, which can still roll back.
        if (ended.mayHaveRolledBack() || (outside && transactional != null) || !canTrustReads()) {
            view().invalidate(key);
        } else if (outside) {
            // The call's own writes are no race, unless its result may be older: from a session, or before a commit's
            // callbacks.
            since.put(name, key, stored, since.equals(call) && ended == Outcome.NONE ? writer : null);
        } else {
            view().put(key, stored);
        }
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        use(null);
        return toValueWrapper(Moment.putIfAbsent(view(), key, toStoreValue(value)));
    }

    @Override
    public void evict(Object key) {
        manager.ownMisses().take(name, key);
        remove(same -> same.invalidate(key));
    }

    @Override
    public void clear() {
        remove(ClusterCache::invalidateAll);
    }

    private void remove(Consumer<ClusterCache<Object, Object>> write) {
        if (!used) {
            evictedEarly = outcome == Outcome.NONE;
        }
        use(write);
        write.accept(forWrites());
        confirm();
    }

    private void evictIfUncommitted(Object key) {
        if (called != null) {
            called = null;
            if (outcome.mayHaveRolledBack()) {
                view().invalidate(key);
            }
        }
    }

    /** Returns whether this thread had a transaction that can write when it opened the handle. */
    boolean isInTransaction() {
        return transactional != null;
    }

    /** Runs the action if this thread has a transaction that can write, and that may have committed. */
    void afterCallersCommit(Runnable action) {
        Transactions.atEnd(caches, ended -> {
            if (ended.mayHaveCommitted()) {
                action.run();
            }
        });
    }

    void onTransactionEnded(Outcome next) {
        outcome = outcome.and(next);
    }

    /** Evicts again where the annotation acts too early for a transaction. */
    void onCallEnded() {
        if (evictedEarly || outcome == Outcome.UNKNOWN) {
            evictAgain(outcome);
        }
        if (transactional != null && !usedInTransaction) {
            Transactions.atEnd(caches, this::evictAgain);
        }
    }

    private void evictAgain(Outcome ended) {
        if (evictUnlessRolledBack(ended, eviction)) {
            confirm();
        }
    }

    /**
     * Makes up for a write that Spring has skipped: after the transactions within the call, and after the caller's.
     *
     * @param within the outcome of the former, and {@code NONE} if they do not count
     */
    void evictSkipped(Consumer<ClusterCache<Object, Object>> write, Outcome within) {
        Transactions.atEnd(caches, ended -> evictUnlessRolledBack(ended, write));
        if (evictUnlessRolledBack(within, write) || Transactions.canWrite(caches)) {
            confirm();
        }
    }

    /** Returns whether it has evicted. */
    private boolean evictUnlessRolledBack(Outcome ended, @Nullable Consumer<ClusterCache<Object, Object>> write) {
        if (write == null || !ended.mayHaveCommitted()) {
            return false;
        }
        CacheTransaction transaction = caches.beginTransaction();
        ended.end(transaction, () -> write.accept(transaction.cache(name)));
        return true;
    }

    /**
     * A transaction repeats its writes as evictions at its end, because others can load the old value again until the
     * commit. The commit releases the row's lock, so a second put could overwrite the next writer's value.
     */
    private ClusterCache<Object, Object> view() {
        CacheTransaction transaction = Transactions.current(caches);
        if (transaction != null) {
            return transaction.cache(name);
        }
        Moment opened = OpenSessions.opened(caches);
        return opened == null ? cache : opened.cache(name);
    }

    /** Asks for the writer anew, because the application may keep a handle beyond its call. */
    private ClusterCache<Object, Object> forWrites() {
        return Moment.writingAs(CachedCall.writer(), Transactions.ignoringSession(caches, name));
    }

    private ClusterCache<Object, Object> forLoads(ClusterCache<Object, Object> view) {
        return Moment.keepingLoadsIf(this::canTrustReads, view);
    }

    private boolean canTrustReads() {
        return Transactions.canTrustReads(caches, manager.allowsUncheckedJpa());
    }

    private void confirm() {
        ConfirmationWait confirmation = manager.confirmation();
        CachedCall opener = call;
        if (confirmation == null || Transactions.onceAfterCommit(confirmation)) {
            return;
        }
        if (opener == null || !opener.takesOver(confirmation)) {
            confirmation.run();
        }
    }

    /** @param write evicts what this use writes; null for a read */
    private void use(@Nullable Consumer<ClusterCache<Object, Object>> write) {
        // Threads that share a handle should only read these fields.
        if (!used) {
            used = true;
            usedInTransaction = transactional == Thread.currentThread();
            eviction = write;
        } else if (miss != null) {
            miss = null;
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Spring's caches are untyped.
    private <T> @Nullable T unwrap(@Nullable Object stored) {
        return (T) fromStoreValue(stored);
    }
}
