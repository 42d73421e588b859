package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;

/**
 * Identifies an entry. Of two versions with the same id, every node keeps the greater one.
 *
 * <p>Ids are ordered by kind, collection, key and owner, so the entries of a collection or a key are adjacent.
 *
 * @param kind a {@link StateKind}, or another number up to 255 from a later release
 * @param collection name of the map, set, counter or register; for a fact, the member's name
 * @param key within the collection; empty if the collection has no keys
 * @param owner the only replica that adds this entry, in types where each has its own; 0 where all write the same entry
 */
public record EntryId(int kind, String collection, Bytes key, long owner) implements Comparable<EntryId> {
    /** Longest name of a collection, in bytes of UTF-8. Facts use a member's name here, so the limits are equal. */
    public static final int MAX_COLLECTION_BYTES = 255;

    /** Longest key, in bytes. */
    public static final int MAX_KEY_BYTES = 512;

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
        int common = Math.min(left.length(), right.length());
        for (int i = 0; i < common; i++) {
            int order = Integer.compare(left.at(i) & 0xFF, right.at(i) & 0xFF);
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.length(), right.length());
    }
}
