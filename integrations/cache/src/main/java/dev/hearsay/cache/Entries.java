package dev.hearsay.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The local content of one cache. Thread-safe.
 *
 * <p>A load takes a {@link Lease} before it reads the source, and an invalidation revokes it. A value counts only while
 * its lease holds. So a load that races an invalidation leaves nothing behind, and no invalidation waits for a load.
 *
 * <p>A transaction's entries have an {@link Owner}, and count for others only once it has committed. Those of a
 * read-only transaction count at once, until it rolls back.
 *
 * <p>An entry of {@code putIfAbsent} is a {@link Claim}, which the application may use as a lock.
 */
final class Entries<K, V> {
    /** The right to cache values for the keys with one digest, or for one key that has none. */
    static final class Lease {
        private final Object key;
        private final long generation;
        private volatile boolean revoked;

        private Lease(Object key, long generation) {
            this.key = key;
            this.generation = generation;
        }
    }

    /** The outcome of a transaction, which all its entries share. So the transaction needs no list of them. */
    static final class Owner {
        private enum State {
            OPEN,
            READING,
            COMMITTED,
            ROLLED_BACK
        }

        private volatile State state;

        Owner(boolean readOnly) {
            state = readOnly ? State.READING : State.OPEN;
        }

        /** Only the first call counts, so that a rollback in a {@code finally} block may follow a commit. */
        void end(boolean committed) {
            if (state == State.OPEN || state == State.READING) {
                state = committed ? State.COMMITTED : State.ROLLED_BACK;
            }
        }
    }

    /** Whether an entry comes from {@code putIfAbsent}. */
    private enum Claim {
        NONE,
        HELD,

        /**
         * Its own transaction has evicted it. It stops other claims until the end, because the repeated eviction would
         * drop the next winner's.
         */
        RELEASED
    }

    /** Stands for the digest of a key that has none. */
    private record LocalKey(Object key) {}

    /** A value, or a load in progress. */
    static final class Entry<V> {
        final CompletableFuture<V> value = new CompletableFuture<>();
        /** The thread that is inside the loader. */
        volatile @Nullable Thread loader;

        final @Nullable Owner owner;
        private final Lease lease;
        private final Claim claim;

        Entry(Lease lease, @Nullable Owner owner) {
            this(lease, owner, Claim.NONE);
        }

        private Entry(Lease lease, @Nullable Owner owner, Claim claim) {
            this.lease = lease;
            this.owner = owner;
            this.claim = claim;
        }

        boolean isReleased() {
            return claim == Claim.RELEASED;
        }

        boolean isCommitted() {
            return owner == null || owner.state == Owner.State.COMMITTED || owner.state == Owner.State.READING;
        }

        /** If open transactions displaced each other's entries, a key that they all read might never be cached. */
        private boolean outranks(Entry<V> offered) {
            return isCommitted() || (owner != null && owner.state == Owner.State.OPEN && !offered.isCommitted());
        }
    }

    private final int nameDigest;
    private final Cache<Object, Entry<V>> values;
    /** Weak: a lease lives as long as an entry or a load holds it. */
    private final Cache<Object, Lease> leases =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

    private final AtomicLong generation = new AtomicLong();
    private final LongAdder fills = new LongAdder();

    Entries(int nameDigest, Caffeine<Object, Object> policy) {
        this.nameDigest = nameDigest;
        this.values = policy.build();
    }

    int nameDigest() {
        return nameDigest;
    }

    Lease lease(K key, long digest) {
        return leases.asMap()
                .compute(
                        identity(key, digest),
                        (same, known) -> known != null && holds(known) ? known : new Lease(key, generation.get()));
    }

    private static Object identity(Object key, long digest) {
        return digest == Invalidation.ALL_KEYS ? new LocalKey(key) : digest;
    }

    /** Returns a lease under which nothing is cached. */
    Lease revokedLease(K key) {
        Lease lease = new Lease(key, generation.get());
        lease.revoked = true;
        return lease;
    }

    private boolean holds(Lease lease) {
        return !lease.revoked && lease.generation == generation.get();
    }

    @Nullable Entry<V> find(K key) {
        Entry<V> entry = values.getIfPresent(key);
        return entry != null && holds(entry.lease) ? entry : null;
    }

    /** Stores the entry unless the key has a better one, and returns the stored one. */
    Entry<V> offer(K key, Entry<V> entry) {
        Entry<V> stored = values.asMap()
                .merge(
                        key,
                        entry,
                        (known, offered) -> counts(known, offered.owner) && known.outranks(offered) ? known : offered);
        if (!holds(entry.lease)) {
            remove(key, entry);
        } else if (stored == entry) {
            fills.increment();
        }
        return stored;
    }

    /** Stores a claim unless the key has an entry, even one of an open transaction. Returns that entry, or null. */
    @Nullable Entry<V> claim(K key, long digest, V value, @Nullable Owner owner) {
        AtomicReference<@Nullable Entry<V>> rival = new AtomicReference<>();
        values.asMap().compute(key, (same, known) -> {
            if (known != null
                    && counts(known, owner)
                    && (known.owner == null || known.owner.state != Owner.State.ROLLED_BACK)) {
                rival.set(known);
                return known;
            }
            fills.increment();
            return newEntry(key, digest, value, owner, Claim.HELD);
        });
        return rival.get();
    }

    /** Returns whether that transaction holds a claim on the key. */
    boolean isClaimed(K key, Owner owner) {
        Entry<V> entry = values.policy().getIfPresentQuietly(key);
        return entry != null && entry.owner == owner && entry.claim == Claim.HELD && holds(entry.lease);
    }

    /**
     * Invalidates a key and stores its new value in one step, so that no claim finds the key absent in between.
     *
     * @param kept tells whether to store the value, once its lease is taken. It must not use this cache
     */
    void replace(K key, long digest, V value, BooleanSupplier kept) {
        values.asMap().compute(key, (same, known) -> {
            lease(key, digest).revoked = true;
            Entry<V> entry = newEntry(key, digest, value, null, Claim.NONE);
            if (!kept.getAsBoolean()) {
                return null;
            }
            fills.increment();
            return entry;
        });
    }

    private Entry<V> newEntry(K key, long digest, V value, @Nullable Owner owner, Claim claim) {
        Entry<V> entry = new Entry<>(lease(key, digest), owner, claim);
        entry.value.complete(value);
        return entry;
    }

    private boolean counts(Entry<V> known, @Nullable Owner rival) {
        return holds(known.lease) && !(known.isReleased() && known.owner == rival);
    }

    void remove(K key, Entry<V> entry) {
        values.asMap().remove(key, entry);
    }

    /** Invalidates a key of this instance, which needs no digest. */
    void invalidate(K key, long digest) {
        revoke(identity(key, digest));
    }

    /**
     * Invalidates a key for a transaction, which releases its own claim. The repetition at its end removes a released
     * claim, and spares one that the transaction has made since.
     */
    void invalidate(K key, long digest, Owner owner, boolean repeated) {
        Entry<V> own = values.policy().getIfPresentQuietly(key);
        if (own == null || own.owner != owner || own.claim == Claim.NONE || (repeated && own.isReleased())) {
            invalidate(key, digest);
            return;
        }
        values.asMap().compute(key, (same, known) -> {
            boolean stays = known == own && holds(own.lease);
            lease(key, digest).revoked = true;
            return stays
                    ? newEntry(key, digest, own.value.join(), owner, repeated ? Claim.HELD : Claim.RELEASED)
                    : null;
        });
    }

    void invalidate(long digest) {
        if (digest == Invalidation.ALL_KEYS) {
            generation.incrementAndGet();
            values.invalidateAll();
        } else {
            revoke(digest);
        }
    }

    private void revoke(Object digest) {
        // The lease stays in the map: a concurrent invalidation must not return before it is revoked.
        Lease lease = leases.getIfPresent(digest);
        if (lease != null) {
            // In one step, or it could remove the claim of a caller that has already found the key absent.
            values.asMap().compute(lease.key, (same, known) -> {
                lease.revoked = true;
                return null;
            });
        }
    }

    long estimatedSize() {
        return values.estimatedSize();
    }

    CacheStats stats() {
        CacheStats all = values.stats();
        return values.policy().isRecordingStats()
                ? CacheStats.of(
                        all.hitCount(), all.missCount(), fills.sum(), 0, 0, all.evictionCount(), all.evictionWeight())
                : all;
    }
}
