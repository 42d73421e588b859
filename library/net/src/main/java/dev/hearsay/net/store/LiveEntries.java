package dev.hearsay.net.store;

import dev.hearsay.core.SlotIndex;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * The entries that a replay of the log would yield. The node holds the same objects, so an entry costs only its place
 * in the index.
 *
 * <p>An entry is <em>stale</em> while a running compaction has yet to repeat it. Only {@link #contains} is for other
 * threads.
 */
final class LiveEntries {
    /** The lengths of the records of all entries, and of the stale ones. */
    record Sizes(long all, long stale) {}

    private final long seed = new SecureRandom().nextLong();
    private final List<Entry> slots = new ArrayList<>();
    private final SlotIndex index = new SlotIndex();
    private final BitSet stale = new BitSet();
    private long bytes;
    private long staleBytes;

    /** Whether the compaction has yet to repeat the marks. */
    boolean hasStaleMarks;

    synchronized void put(Entry entry, boolean isStale) {
        int tag = entry.id().hash(seed);
        int slot = find(entry.id(), tag);
        if (slot == SlotIndex.NONE) {
            slot = slots.size();
            index.add(tag, slot);
            slots.add(entry);
        } else {
            count(slot, -LogRecords.recordBytes(slots.set(slot, entry)));
        }
        stale.set(slot, isStale);
        count(slot, LogRecords.recordBytes(entry));
    }

    synchronized void drop(EntryId id) {
        int tag = id.hash(seed);
        int slot = find(id, tag);
        if (slot == SlotIndex.NONE) {
            return;
        }
        count(slot, -LogRecords.recordBytes(slots.get(slot)));
        index.remove(tag, slot);
        Entry last = slots.remove(slots.size() - 1);
        if (slot < slots.size()) {
            int lastTag = last.id().hash(seed);
            index.remove(lastTag, slots.size());
            index.add(lastTag, slot);
            slots.set(slot, last);
            stale.set(slot, stale.get(slots.size()));
        }
        stale.clear(slots.size());
    }

    private void count(int slot, long more) {
        bytes += more;
        staleBytes += stale.get(slot) ? more : 0;
    }

    synchronized boolean contains(EntryId id) {
        return find(id, id.hash(seed)) != SlotIndex.NONE;
    }

    void setAllStale(boolean isStale) {
        stale.set(0, slots.size(), isStale);
        staleBytes = isStale ? bytes : 0;
        hasStaleMarks = isStale;
    }

    /** Returns stale entries of about that length. */
    List<Entry> someStale(long length) {
        List<Entry> some = new ArrayList<>();
        long left = length;
        for (int slot = stale.nextSetBit(0); slot >= 0 && left > 0; slot = stale.nextSetBit(slot + 1)) {
            some.add(slots.get(slot));
            left -= LogRecords.recordBytes(slots.get(slot));
        }
        return some;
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

    Sizes sizes() {
        return new Sizes(bytes, staleBytes);
    }

    /** Returns the sizes without the entries that have these ids. */
    Sizes sizesWithout(Iterable<EntryId> ids) {
        long all = bytes;
        long ofStale = staleBytes;
        for (EntryId id : ids) {
            int slot = find(id, id.hash(seed));
            if (slot != SlotIndex.NONE) {
                int length = LogRecords.recordBytes(slots.get(slot));
                all -= length;
                ofStale -= stale.get(slot) ? length : 0;
            }
        }
        return new Sizes(all, ofStale);
    }
}
