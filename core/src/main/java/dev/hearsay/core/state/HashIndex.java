package dev.hearsay.core.state;

import dev.hearsay.core.Prng;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Entries by their hashes, with linear probing. Each write is announced to a member about a dozen times, and a map of boxed numbers
 * follows three references for each look.
 */
final class HashIndex {
    private static final int FIRST_SLOTS = 4;

    private final long seed;

    /** 0 in a free slot. */
    private long[] hashes = new long[FIRST_SLOTS];

    private @Nullable Entry[] entries = new Entry[FIRST_SLOTS];
    private int size;

    /** @param seed differs between nodes, so that no set of hashes collides at all of them */
    HashIndex(long seed) {
        this.seed = seed;
    }

    int size() {
        return size;
    }

    @Nullable Entry find(long hash) {
        return entries[slot(hash)];
    }

    /** Whether there is an entry with that hash. A hit reads one array only. */
    boolean contains(long hash) {
        return hash == 0 ? find(hash) != null : hashes[slot(hash)] == hash;
    }

    /** Visits all hashes, in no order, without touching the entries. */
    void forEachHash(LongConsumer action) {
        for (int slot = 0; slot < entries.length; slot++) {
            if (entries[slot] != null) {
                action.accept(hashes[slot]);
            }
        }
    }

    /** Adds an entry, in place of any with its hash. */
    void put(Entry entry) {
        int slot = slot(entry.hash());
        size += entries[slot] == null ? 1 : 0;
        set(slot, entry.hash(), entry);
        if (2 * size > entries.length) {
            grow();
        }
    }

    /** Closes the gap with later entries that a search would not reach otherwise. */
    void remove(long hash) {
        int gap = slot(hash);
        if (entries[gap] == null) {
            return;
        }
        for (int at = wrap(gap + 1); entries[at] != null; at = wrap(at + 1)) {
            if (wrap(at - home(hashes[at])) >= wrap(at - gap)) {
                set(gap, hashes[at], entries[at]);
                gap = at;
            }
        }
        set(gap, 0, null);
        size--;
    }

    private void grow() {
        @Nullable Entry[] old = entries;
        hashes = new long[2 * old.length];
        entries = new Entry[2 * old.length];
        for (Entry entry : old) {
            if (entry != null) {
                set(slot(entry.hash()), entry.hash(), entry);
            }
        }
    }

    private void set(int slot, long hash, @Nullable Entry entry) {
        hashes[slot] = hash;
        entries[slot] = entry;
    }

    /** Where the hash is, or the free slot where it belongs. */
    private int slot(long hash) {
        int at = home(hash);
        while (hashes[at] != hash && (hashes[at] != 0 || entries[at] != null)) {
            at = wrap(at + 1);
        }
        return at;
    }

    private int home(long hash) {
        return wrap((int) Prng.mix(hash ^ seed));
    }

    private int wrap(int slot) {
        return slot & (entries.length - 1);
    }
}
