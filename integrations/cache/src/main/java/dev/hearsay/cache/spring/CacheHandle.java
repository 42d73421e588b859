package dev.hearsay.cache.spring;

import dev.hearsay.cache.CacheTransaction;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.cache.Moment;
import java.util.Objects;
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

    /** Whether {@code beforeInvocation} has made that eviction, and it has not been repeated yet. */
    private volatile boolean owesRepeat;

    /** The annotated method's run after a miss, if its value may be stored. */
    private volatile @Nullable WatchedLoad load;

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
            boolean fills = first && OwnMisses.isCallOfAnnotation();
            if (first) {
                miss = new Miss(key, now, fills ? beginFill(view, key) : null);
            }
            if (!fills) {
                manager.ownMisses().add(name, key, now);
            }
        }
        return stored;
    }

    private Consumer<Object> beginFill(ClusterCache<Object, Object> view, Object key) {
        Loading loading = new Loading(key);
        Consumer<Object> fill = loading.in(view).beginLoad(key);
        // Only the end of a call tells that a method which has thrown is over.
        WatchedLoad watched = loading.trusted && call != null ? new WatchedLoad(caches) : null;
        load = watched;
        return value -> {
            if (watched == null || watched.end()) {
                fill.accept(value);
            }
        };
    }

    /** One possible load by this thread, whose sessions are checked before and after it. */
    private final class Loading {
        private final Object key;
        private boolean trusted;

        Loading(Object key) {
            this.key = key;
        }

        ClusterCache<Object, Object> in(ClusterCache<Object, Object> view) {
            return Moment.keepingLoadsIf(this::check, view);
        }

        private boolean check() {
            trusted = canTrustReads(key);
            return trusted;
        }

        <T> T run(Supplier<T> loader) {
            WatchedLoad watched = trusted ? new WatchedLoad(caches) : null;
            try {
                return loader.get();
            } finally {
                if (watched != null && !watched.end()) {
                    cache.invalidate(key);
                }
            }
        }
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        use(null);
        Loading loading = new Loading(key);
        Object stored = loading.in(view())
                .get(
                        key,
                        same -> loading.run(() -> {
                            try {
                                return toStoreValue(loader.call());
                            } catch (Exception e) {
                                throw new ValueRetrievalException(key, loader, e);
                            }
                        }));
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
        Loading loading = new Loading(key);
        CompletableFuture<Object> stored =
                loading.in(view()).getAsync(key, same -> loading.run(loader).thenApply(this::toStoreValue));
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
        Moment read = manager.ownMisses().takeOwn(name, key);
        if (missed != null || (read != null && since == null)) {
            manager.ownMisses().onPutAfterMiss(name);
        }
        if (read == null && (since == null || missed != null)) {
            read = manager.ownMisses().takeAny(name, key);
        }
        if (missed != null) {
            read = missed.moment().orEarlier(read);
        }
        if (since != null && call != null) {
            call.beforePut();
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
        if (Transactions.afterCommit(caches, begun -> begun.orEarlier(missed).put(name, key, stored, own))) {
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
        if (ended.mayHaveRolledBack() || (outside && transactional != null) || !canTrustReads(key)) {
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
        manager.ownMisses().takeOwn(name, key);
        remove(same -> same.invalidate(key));
    }

    @Override
    public void clear() {
        remove(ClusterCache::invalidateAll);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        noteImmediateEviction();
        evict(key);
        return false;
    }

    @Override
    public boolean invalidate() {
        noteImmediateEviction();
        clear();
        return false;
    }

    /** An annotation evicts in that way only for {@code beforeInvocation}. The caller's transaction repeats it by itself. */
    private void noteImmediateEviction() {
        if (!used && call != null && transactional == null && OwnMisses.isCallOfAnnotation()) {
            owesRepeat = true;
            call.onEvictedBefore();
        }
    }

    /**
     * Repeats an eviction that came before the method, during which others can load the old value again.
     *
     * @param late whether the method's work has outlasted its call, and so any transaction within the call
     */
    void repeatEarlyEviction(boolean late) {
        Consumer<ClusterCache<Object, Object>> write = eviction;
        if (owesRepeat && write != null && (late || outcome == Outcome.NONE)) {
            owesRepeat = false;
            evictUnlessRolledBack(Outcome.COMMITTED, view -> write.accept(Moment.writingAs(writer, view)));
            confirm();
        }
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
    void onCallEnded(boolean hasLateResult) {
        WatchedLoad watched = load;
        if (watched != null) {
            watched.end();
        }
        if (!hasLateResult) {
            repeatEarlyEviction(false);
        }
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

    private boolean canTrustReads(Object key) {
        return Transactions.canTrustReads(caches, Objects.hash(name, key), manager.allowsUncheckedJpa());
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
