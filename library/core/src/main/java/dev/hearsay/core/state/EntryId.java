package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.BytesAccess;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an entry. Of two versions with the same id, every node keeps the greater one.
 *
 * <p>Ids are ordered by kind, collection, key and owner, so the entries of a collection or a key are adjacent.
 */
public final class EntryId implements Comparable<EntryId> {
    /** Longest name of a collection, in bytes of UTF-8. Facts use a member's name here, so the limits are equal. */
    public static final int MAX_COLLECTION_BYTES = 255;

    /** Longest key, in bytes. */
    public static final int MAX_KEY_BYTES = 512;

    private final int kind;
    private final String collection;

    /** Without the wrapper, which would take as much heap as a short key. */
    private final byte[] key;

    private final long owner;

    /**
     * Creates an id without checking it.
     *
     * @param kind a {@link StateKind}, or another number up to 255 from a later release
     * @param collection name of the map, set, counter or register; for a fact, the member's name
     * @param key within the collection; empty if the collection has no keys
     * @param owner the replica that created this entry, in types where each has its own; 0 where all write the same entry
     */
    public EntryId(int kind, String collection, Bytes key, long owner) {
        this.kind = kind;
        this.collection = collection;
        this.key = key.toArray();
        this.owner = owner;
    }

    public int kind() {
        return kind;
    }

    public String collection() {
        return collection;
    }

    public Bytes key() {
        return Bytes.adopt(key);
    }

    public long owner() {
        return owner;
    }

    /** Returns a well-mixed hash. Keys come from users, who could make them collide without a secret seed. */
    public int hash(long seed) {
        long hash = Fnv.octet(Fnv.text(seed, collection), kind);
        for (byte octet : key) {
            hash = Fnv.octet(hash, octet);
        }
        return (int) Prng.mix(hash ^ owner);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EntryId that
                && kind == that.kind
                && owner == that.owner
                && Arrays.equals(key, that.key)
                && collection.equals(that.collection);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * (31 * kind + collection.hashCode()) + Arrays.hashCode(key)) + Long.hashCode(owner);
    }

    @Override
    public String toString() {
        return "EntryId[kind=" + kind + ", collection=" + collection + ", key=" + key() + ", owner=" + owner + "]";
    }

    @Override
    public int compareTo(EntryId other) {
        int order = Integer.compare(kind, other.kind);
        // Equal names are mostly one object, which equals() sees without reading them.
        if (order == 0 && !collection.equals(other.collection)) {
            order = collection.compareTo(other.collection);
        }
        if (order == 0) {
            order = compare(key, other.key);
        }
        return order == 0 ? Long.compareUnsigned(owner, other.owner) : order;
    }

    /** The lab runs this code in a browser, and TeaVM lacks {@code Arrays.compareUnsigned}. */
    private static int compare(byte[] left, byte[] right) {
        int common = Math.min(left.length, right.length);
        for (int i = 0; i < common; i++) {
            if (left[i] != right[i]) {
                return (left[i] & 0xFF) - (right[i] & 0xFF);
            }
        }
        return left.length - right.length;
    }

    /** Returns the least possible id of a collection. */
    public static EntryId first(int kind, String collection) {
        return new EntryId(kind, collection, Bytes.EMPTY, 0);
    }

    /** Returns the least possible id under a key. */
    public static EntryId first(int kind, String collection, Bytes key) {
        return new EntryId(kind, collection, key, 0);
    }

    /** Returns the least possible id after a collection. */
    public static EntryId behind(int kind, String collection) {
        // No name sorts between a name and the same name with a zero appended.
        return first(kind, collection + '\0');
    }

    /** Returns the greatest possible id under a key. */
    public static EntryId last(int kind, String collection, Bytes key) {
        return new EntryId(kind, collection, key, -1);
    }

    /** Orders by unsigned bytes. */
    public static int compare(Bytes left, Bytes right) {
        return compare(BytesAccess.array(left), BytesAccess.array(right));
    }
}
