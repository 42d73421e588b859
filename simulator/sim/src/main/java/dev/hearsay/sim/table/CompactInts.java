package dev.hearsay.sim.table;

import java.util.Arrays;

/**
 * An {@code int} for each index from 0, most of them 0. It keeps the others in a hash table, until a full array is no
 * larger.
 */
final class CompactInts {
    private static final int FIRST_LENGTH = 8;
    private static final int GOLDEN_RATIO = 0x9E3779B9;

    /** Pairs of index + 1 and value, by linear probing; or, once dense, the value of each index. */
    private int[] cells = new int[0];

    private boolean dense;
    private int pairs;
    private int size;

    /** Returns the value at that index; 0 if it was never set. */
    int get(int index) {
        if (dense) {
            return index < cells.length ? cells[index] : 0;
        }
        return pairs == 0 ? 0 : cells[slot(index) + 1];
    }

    void set(int index, int value) {
        size = Math.max(size, index + 1);
        if (dense && index < cells.length) {
            // Writing without reading the old value avoids a wait for memory.
            cells[index] = value;
            return;
        }
        if (value == get(index)) {
            return;
        }
        if (dense || pairs * 4 >= cells.length) {
            grow();
        }
        store(index, value);
    }

    private void store(int index, int value) {
        if (dense) {
            cells[index] = value;
            return;
        }
        int slot = slot(index);
        pairs += cells[slot] == 0 ? 1 : 0;
        cells[slot] = index + 1;
        cells[slot + 1] = value;
    }

    /** Returns the slot of that index, or the free one where it would go. At least half of the slots are free. */
    private int slot(int index) {
        int mask = cells.length - 2;
        int slot = ((index * GOLDEN_RATIO) >>> Integer.numberOfLeadingZeros(mask)) & mask;
        while (cells[slot] != 0 && cells[slot] != index + 1) {
            slot = (slot + 2) & mask;
        }
        return slot;
    }

    private void grow() {
        int[] old = cells;
        if (dense) {
            cells = Arrays.copyOf(old, Math.max(size, old.length + (old.length >> 1)));
            return;
        }
        int length = Math.max(FIRST_LENGTH, old.length * 2);
        dense = length >= size;
        cells = new int[dense ? size : length];
        pairs = 0;
        for (int slot = 0; slot < old.length; slot += 2) {
            if (old[slot + 1] != 0) {
                store(old[slot] - 1, old[slot + 1]);
            }
        }
    }
}
