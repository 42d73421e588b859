package dev.hearsay.cache;

/**
 * Ends the cached values of one key or one cache. A collision of digests only evicts more than was meant.
 *
 * @param cache the digest of the cache's name
 * @param key the digest of the key, or {@link #ALL_KEYS}
 */
record Invalidation(int cache, long key) {
    static final long ALL_KEYS = 0;
    static final int BYTES = Integer.BYTES + Long.BYTES;
}
