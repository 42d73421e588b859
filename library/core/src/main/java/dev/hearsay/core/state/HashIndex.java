package dev.hearsay.core.state;

import dev.hearsay.core.Prng;
import dev.hearsay.core.SlotIndex;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongConsumer;

/**
 * Maps the slots of a table to the hashes of their entries, and back.
 *
 * <p>A replaced hash stays in the index until the next rebuild, because removing it would cost another cache miss. A
 * search therefore checks each hit against the slot.
 */
final class HashIndex {
    /** Outdated cells that are always tolerated, so that a small index is not rebuilt at each change. */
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

    /** Returns the slot with that hash, or {@link SlotIndex#NONE}. */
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
        // The threshold follows the capacity: clearing a large index that holds few entries would cost too much.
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

    /** Pulls the memory that setting this hash will need into the cache. The result is meaningless. */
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
