package dev.hearsay.core.state;

import dev.hearsay.core.Prng;
import dev.hearsay.core.SlotIndex;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongConsumer;

/**
 * The hash of the entry in each slot of a table, and the slot of each hash.
 *
 * <p>A hash that is replaced stays in the index until that is built anew, because taking it out would wait for memory once more. A search
 * checks what it finds against the slot.
 */
final class HashIndex {
    /** So many cells may always be outdated, so that a small index is not built anew with each change. */
    private static final int SLACK = 16;

    private final long seed;
    private final SlotIndex index = new SlotIndex();
    private final BitSet taken = new BitSet(0);
    private long[] bySlot = new long[0];
    private int outdated;

    /** @param seed differs between nodes, so that no set of hashes collides at all of them */
    HashIndex(long seed) {
        this.seed = seed;
    }

    /** The slot with that hash, or {@link SlotIndex#NONE}. */
    int slot(long hash) {
        for (int cell = index.first(tag(hash)); cell != SlotIndex.NONE; cell = index.next(cell)) {
            int slot = index.slot(cell);
            if (bySlot[slot] == hash && taken.get(slot)) {
                return slot;
            }
        }
        return SlotIndex.NONE;
    }

    /** Gives a slot its hash, in place of any that it had. */
    void set(int slot, long hash) {
        if (slot >= bySlot.length) {
            bySlot = Arrays.copyOf(bySlot, slot + 1 + slot / 2);
        }
        if (taken.get(slot)) {
            outdated++;
        } else {
            taken.set(slot);
        }
        bySlot[slot] = hash;
        // By the room, not by the entries: clearing a large index for a few of them would cost too much.
        if (outdated > bySlot.length / 3 + SLACK) {
            rebuild();
        } else {
            index.add(tag(hash), slot);
        }
    }

    /** Empties a slot that has a hash. */
    void clear(int slot) {
        taken.clear(slot);
        outdated++;
    }

    /** Reads the memory that setting this hash will need, and returns a number that means nothing. */
    int prefetch(long hash) {
        return index.prefetch(tag(hash));
    }

    /** Visits all hashes, in the order of their slots. */
    void forEach(LongConsumer action) {
        for (int slot = taken.nextSetBit(0); slot >= 0; slot = taken.nextSetBit(slot + 1)) {
            action.accept(bySlot[slot]);
        }
    }

    private void rebuild() {
        index.clear();
        outdated = 0;
        for (int slot = taken.nextSetBit(0); slot >= 0; slot = taken.nextSetBit(slot + 1)) {
            index.add(tag(bySlot[slot]), slot);
        }
    }

    private int tag(long hash) {
        return (int) Prng.mix(hash ^ seed);
    }
}
