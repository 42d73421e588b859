package dev.hearsay.core.state.table;

import dev.hearsay.core.SlotIndex;
import java.util.Arrays;

/** Slots of a table by the end of their entries. It is a binary heap that knows each slot's place, so any slot can leave. */
final class EndQueue {
    private long[] ends = new long[0];
    private int[] slots = new int[0];

    /** By slot. */
    private int[] places = new int[0];

    private int size;
    /** No end in the queue is later. */
    private long latest;

    /** Returns a slot with the earliest end, or {@link SlotIndex#NONE}. */
    int first() {
        return size == 0 ? SlotIndex.NONE : slots[0];
    }

    /** Adds a slot that is not in the queue. */
    void add(int slot, long end) {
        if (size == ends.length) {
            ends = Arrays.copyOf(ends, size + 1 + size / 2);
            slots = Arrays.copyOf(slots, ends.length);
        }
        if (slot >= places.length) {
            places = Arrays.copyOf(places, slot + 1 + slot / 2);
        }
        latest = Math.max(latest, end);
        settle(size++, slot, end);
    }

    /** Removes a slot, if it is in the queue. */
    void remove(int slot) {
        if (slot < places.length && places[slot] < size && slots[places[slot]] == slot) {
            size--;
            settle(places[slot], slots[size], ends[size]);
        }
    }

    /** Counts the slots with a later end. It walks the queue only if there may be any. */
    int countAfter(long end) {
        return latest <= end
                ? 0
                : (int) Arrays.stream(ends, 0, size).filter(each -> each > end).count();
    }

    /** Moves a gap up or down to where that end belongs, and fills it. */
    private void settle(int from, int slot, long end) {
        int gap = from;
        while (gap > 0 && ends[(gap - 1) / 2] > end) {
            gap = fill(gap, (gap - 1) / 2);
        }
        for (int child = earlierChild(gap); child < size && ends[child] < end; child = earlierChild(gap)) {
            gap = fill(gap, child);
        }
        set(gap, slot, end);
    }

    private int earlierChild(int place) {
        int left = 2 * place + 1;
        return left + 1 < size && ends[left + 1] < ends[left] ? left + 1 : left;
    }

    /** Fills a gap from another place, and returns that place. */
    private int fill(int gap, int from) {
        set(gap, slots[from], ends[from]);
        return from;
    }

    private void set(int place, int slot, long end) {
        ends[place] = end;
        slots[place] = slot;
        places[slot] = place;
    }
}
