package dev.hearsay.cache;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;

/**
 * Ends the cached values of one key or one cache. A collision of digests only evicts more than was meant.
 *
 * @param cache the digest of the cache's name
 * @param key the digest of the key, or {@link #ALL_KEYS}
 */
record Invalidation(int cache, long key) {
    static final long ALL_KEYS = 0;

    static Invalidation read(BinaryReader in) {
        return new Invalidation(in.i32(), in.i64());
    }

    void write(BinaryWriter out) {
        out.i32(cache).i64(key);
    }
}
