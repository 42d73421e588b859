package dev.hearsay.core.state.table;

import dev.hearsay.core.Prng;
import dev.hearsay.core.SlotIndex;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Maps the slots of a table to the hashes of their entries, and back. */
final class HashIndex {
    private static final int SHARD_BITS = 6;

    /** Tags are divided among these by their highest bits, so that each step of growth moves only a small share. */
    private final @Nullable SlotIndex[] shards = new SlotIndex[1 << SHARD_BITS];

    private final long seed;
    private final BitSet taken = new BitSet(0);
    private long[] bySlot = new long[0];

    /** @param seed differs between nodes, so that no set of hashes collides at all of them */
    HashIndex(long seed) {
        this.seed = seed;
    }

    /** Returns the slot with that hash, or {@link SlotIndex#NONE}. */
    int slot(long hash) {
        int tag = tag(hash);
        SlotIndex shard = shard(tag);
        for (int cell = shard.first(tag); cell != SlotIndex.NONE; cell = shard.next(cell)) {
            int slot = shard.slot(cell);
            if (bySlot[slot] == hash) {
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
            unlist(slot);
        } else {
            taken.set(slot);
        }
        bySlot[slot] = hash;
        int tag = tag(hash);
        shard(tag).add(tag, slot);
    }

    /** Empties a slot that has a hash. */
    void clear(int slot) {
        taken.clear(slot);
        unlist(slot);
    }

    private void unlist(int slot) {
        int tag = tag(bySlot[slot]);
        shard(tag).remove(tag, slot);
    }

    /** Pulls the memory that setting or replacing this hash will need into the cache. The result is meaningless. */
    int prefetch(long hash) {
        int tag = tag(hash);
        return shard(tag).prefetch(tag);
    }

    /** Visits all hashes, in the order of their slots. */
    void forEach(LongConsumer action) {
        for (int slot = taken.nextSetBit(0); slot >= 0; slot = taken.nextSetBit(slot + 1)) {
            action.accept(bySlot[slot]);
        }
    }

    private SlotIndex shard(int tag) {
        int number = tag >>> (Integer.SIZE - SHARD_BITS);
        SlotIndex shard = shards[number];
        if (shard == null) {
            shard = new SlotIndex();
            shards[number] = shard;
        }
        return shard;
    }

    private int tag(long hash) {
        return (int) Prng.mix(hash ^ seed);
    }
}
