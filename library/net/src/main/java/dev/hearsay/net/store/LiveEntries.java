package dev.hearsay.net.store;

import dev.hearsay.core.SlotIndex;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The entries that a replay of the log would yield. The node holds the same objects, so an entry costs only its place
 * in the index.
 *
 * <p>An entry only ever moves to a lower slot. A walk from the highest slot down therefore meets every entry that was
 * there at its beginning and still is, whatever changes in between.
 */
final class LiveEntries {
    private final long seed = new SecureRandom().nextLong();
    private final List<Entry> slots = new ArrayList<>();
    private final SlotIndex index = new SlotIndex();
    private long bytes;

    void put(Entry entry) {
        int tag = entry.id().hash(seed);
        int slot = find(entry.id(), tag);
        if (slot == SlotIndex.NONE) {
            index.add(tag, slots.size());
            slots.add(entry);
        } else {
            bytes -= LogRecords.recordBytes(slots.set(slot, entry));
        }
        bytes += LogRecords.recordBytes(entry);
    }

    void drop(EntryId id) {
        int tag = id.hash(seed);
        int slot = find(id, tag);
        if (slot == SlotIndex.NONE) {
            return;
        }
        bytes -= LogRecords.recordBytes(slots.get(slot));
        index.remove(tag, slot);
        Entry last = slots.remove(slots.size() - 1);
        if (slot < slots.size()) {
            int lastTag = last.id().hash(seed);
            index.remove(lastTag, slots.size());
            index.add(lastTag, slot);
            slots.set(slot, last);
        }
    }

    private int find(EntryId id, int tag) {
        for (int cell = index.first(tag); cell != SlotIndex.NONE; cell = index.next(cell)) {
            if (slots.get(index.slot(cell)).id().equals(id)) {
                return index.slot(cell);
            }
        }
        return SlotIndex.NONE;
    }

    /** Returns a view of the entries by slot. */
    List<Entry> slots() {
        return Collections.unmodifiableList(slots);
    }

    /** Returns the length of the entries' records. */
    long bytes() {
        return bytes;
    }
}
