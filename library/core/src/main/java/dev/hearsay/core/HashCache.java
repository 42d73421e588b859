package dev.hearsay.core;

/**
 * A cache of small records by hash, for what a node has measured about each member. A record is a few {@code int}s in
 * one shared array, not an object. It lies within {@value #NEAR} places after its hash. The table doubles up to
 * {@value #MAX_RECORDS} places, and where it is full, a new record displaces another. Two members with equal hashes
 * share a record.
 */
public final class HashCache {
    /** Most records at the same time; in larger clusters a member may be displaced before it is measured again. */
    public static final int MAX_RECORDS = 1 << 14;

    private static final int FIRST_PLACES = 16;
    private static final int NEAR = 8;

    /** The length of a place: a hash, then the record's values. The first value is 0 in a free place. */
    private final int width;

    private int[] places;

    /** How many places there are. Reading the array's length would wait for another cache line before each search. */
    private int count = FIRST_PLACES;

    private int size;

    /** Creates an empty table whose records have that many values. */
    public HashCache(int values) {
        width = 1 + values;
        places = new int[FIRST_PLACES * width];
    }

    /** Returns how many records there are. */
    public int size() {
        return size;
    }

    /** Returns the position of the record with that hash, valid until the next {@link #add}; -1 if there is none. */
    public int find(int hash) {
        int at = place(hash);
        return holds(at, hash) ? at : -1;
    }

    /**
     * Adds a record of zeros for a new hash. The caller must set its first value to something else at once.
     *
     * @return its position, valid until the next call
     */
    public int add(int hash) {
        if (size * 2 >= count && count < MAX_RECORDS) {
            grow();
        }
        int at = place(hash);
        remove(at);
        places[at] = hash;
        size++;
        return at;
    }

    /** Removes the record at that position, if there is one. */
    public void remove(int at) {
        size -= occupied(at) ? 1 : 0;
        for (int i = 1; i < width; i++) {
            places[at + i] = 0;
        }
    }

    /** Returns a value of the record at that position, counted from 0. */
    public int get(int at, int value) {
        return places[at + 1 + value];
    }

    /** Sets a value of the record at that position. The first value must not be 0. */
    public void set(int at, int value, int to) {
        places[at + 1 + value] = to;
    }

    private void grow() {
        int[] old = places;
        places = new int[old.length * 2];
        count *= 2;
        size = 0;
        for (int from = 0; from < old.length; from += width) {
            if (old[from + 1] != 0) {
                int at = place(old[from]);
                size += occupied(at) ? 0 : 1;
                System.arraycopy(old, from, places, at, width);
            }
        }
    }

    /** Returns the position of the record, or else a free one, or else that of a record to displace. */
    private int place(int hash) {
        int free = -1;
        for (int i = 0; i < NEAR; i++) {
            int at = ((hash + i) & (count - 1)) * width;
            if (holds(at, hash)) {
                return at;
            }
            free = free < 0 && !occupied(at) ? at : free;
        }
        return free < 0 ? (hash & (count - 1)) * width : free;
    }

    private boolean holds(int at, int hash) {
        return occupied(at) && places[at] == hash;
    }

    private boolean occupied(int at) {
        return places[at + 1] != 0;
    }
}
