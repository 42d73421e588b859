package dev.hearsay.core.state.table;

import dev.hearsay.core.SlotIndex;
import org.jspecify.annotations.Nullable;

/** Divides tags among {@link SlotIndex}es by their highest bits, so that each step of growth moves only a small share. */
final class ShardedIndex {
    private static final int BITS = 6;

    private final @Nullable SlotIndex[] shards = new SlotIndex[1 << BITS];

    /** Returns the index that has this tag. */
    SlotIndex of(int tag) {
        int number = tag >>> (Integer.SIZE - BITS);
        SlotIndex shard = shards[number];
        if (shard == null) {
            shard = new SlotIndex();
            shards[number] = shard;
        }
        return shard;
    }

    /** See {@link SlotIndex#add}. */
    void add(int tag, int slot) {
        of(tag).add(tag, slot);
    }

    /** See {@link SlotIndex#remove}. */
    void remove(int tag, int slot) {
        of(tag).remove(tag, slot);
    }

    /** See {@link SlotIndex#prefetch}. */
    int prefetch(int tag) {
        return of(tag).prefetch(tag);
    }
}
