package dev.hearsay.core.state.table;

import java.util.Arrays;

/**
 * Finds slots by the hashes of their ids. It is a hash table with immutable buckets in a {@link PersistentArray}, so its
 * snapshots cost nothing. It grows by splitting one bucket at a time, and so never pauses (linear hashing).
 */
final class IdIndex {
    /** The mean number of slots in a bucket, which then takes about one cache line. */
    private static final int LOAD = 6;

    private static final int[] EMPTY = {};

    private final PersistentArray<int[]> buckets;
    private int bucketCount;
    private int size;

    IdIndex() {
        this(new PersistentArray<>(), 1, 0);
    }

    private IdIndex(PersistentArray<int[]> buckets, int bucketCount, int size) {
        this.buckets = buckets;
        this.bucketCount = bucketCount;
        this.size = size;
    }

    /** Returns the index as it is. Later changes do not show in it. */
    IdIndex snapshot() {
        return new IdIndex(buckets.snapshot(), bucketCount, size);
    }

    int size() {
        return size;
    }

    /** Returns pairs of a hash and its slot, among them all with this hash. The caller must not change them. */
    int[] bucket(int hash) {
        int[] bucket = buckets.get(place(hash));
        return bucket == null ? EMPTY : bucket;
    }

    void add(int hash, int slot) {
        append(hash, slot);
        if (++size > LOAD * bucketCount) {
            splitNext();
        }
    }

    /** Removes a slot that was added with this hash. The bucket's last pair takes its place. */
    void remove(int hash, int slot) {
        int[] bucket = bucket(hash);
        int[] rest = Arrays.copyOf(bucket, bucket.length - 2);
        for (int i = 0; i < rest.length; i += 2) {
            if (rest[i + 1] == slot) {
                System.arraycopy(bucket, rest.length, rest, i, 2);
            }
        }
        buckets.set(place(hash), rest);
        size--;
    }

    private void append(int hash, int slot) {
        int[] bucket = bucket(hash);
        int[] longer = Arrays.copyOf(bucket, bucket.length + 2);
        longer[bucket.length] = hash;
        longer[bucket.length + 1] = slot;
        buckets.set(place(hash), longer);
    }

    /** Adds a bucket, and divides the one that has stood in for it. */
    private void splitNext() {
        int[] shared = bucket(bucketCount);
        buckets.set(place(bucketCount), null);
        bucketCount++;
        for (int i = 0; i < shared.length; i += 2) {
            append(shared[i], shared[i + 1]);
        }
    }

    /** Returns the hash's lowest bits, or one bit less if that bucket does not exist yet. */
    private int place(int hash) {
        int topBit = Integer.highestOneBit(bucketCount);
        int place = hash & (2 * topBit - 1);
        return place < bucketCount ? place : place - topBit;
    }
}
