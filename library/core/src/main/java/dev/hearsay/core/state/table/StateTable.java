package dev.hearsay.core.state.table;

import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.SlotIndex;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.Sketch;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the greatest known version of each entry. It keeps a sum of all hashes and a {@link Sketch} up to date, so
 * comparing with another node costs the same for any number of entries.
 *
 * <p>An id keeps one slot of an array for as long as it is here. A new version therefore changes neither the order nor
 * the index of ids.
 */
public final class StateTable {
    /** Cells that are maintained from the start, about as many as a packet holds. More are computed on demand. */
    public static final int KEPT_CELLS = 64;
    /** The most cells that a member can ask for. A difference that needs more leads to a full fetch. A guess. */
    public static final int MAX_CELLS = 1 << 14;

    /** A smaller table stays in the processor's cache. */
    private static final int CACHED_ENTRIES = 256;

    /** Hears of every version that leaves the table, so that an index of entries cannot outgrow the table. */
    @FunctionalInterface
    public interface RemovalListener {
        /**
         * Runs during the change, and must not use the table.
         *
         * @param successor the version that takes its place; null if the entry is dropped
         */
        void onRemoved(Entry version, @Nullable Entry successor);
    }

    private final RemovalListener listener;
    private final EntrySlots slots;
    private final Deque<Integer> free = new ArrayDeque<>(0);

    private final HashIndex byHash;
    private final NavigableMap<EntryId, Entry> entries;

    /** Tombstones, and entries with an expiry, each by their end. */
    private final EndQueue tombstones = new EndQueue();

    private final EndQueue expiring = new EndQueue();

    /** Those of both that lapse, by that time. */
    private final EndQueue lapsing = new EndQueue();

    private final LazySketch sketch = new LazySketch(this, KEPT_CELLS);

    /**
     * The entry that was last found by its id or put, and its slot. Merging one entry looks its id up several times.
     */
    private @Nullable Entry lastFound;

    private int lastSlot;

    /** Keeps the compiler from dropping the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    /** How many slots were ever given out. */
    private int used;

    /** The greatest stamp that was replaced or dropped. */
    private long latestGone;

    private long sum;
    private long dataChanges;
    private long bytes;
    private long tombstoneBytes;
    private int live;
    private int facts;
    private long factBytes;

    /** @param seed differs between nodes, so that no set of ids or hashes collides at all of them */
    public StateTable(long seed, RemovalListener listener) {
        this.listener = listener;
        this.slots = new EntrySlots(seed);
        this.entries = new SortedView<>(slots, slots::at);
        this.byHash = new HashIndex(seed);
    }

    @SuppressWarnings("ReferenceEquality") // A shortcut: the index finds an equal id.
    public @Nullable Entry find(EntryId id) {
        if (lastFound != null && lastFound.id() == id) {
            return lastFound;
        }
        int slot = slots.slot(id);
        if (slot == SlotIndex.NONE) {
            return null;
        }
        lastFound = slots.at(slot);
        lastSlot = slot;
        return lastFound;
    }

    public @Nullable Entry find(long hash) {
        int slot = byHash.slot(hash);
        return slot == SlotIndex.NONE ? null : slots.at(slot);
    }

    /** Returns the entries with these hashes that the table has, in a list that the caller may change. */
    public List<Entry> findAll(List<Long> hashes) {
        List<Entry> found = new ArrayList<>();
        for (long hash : hashes) {
            Entry entry = find(hash);
            if (entry != null) {
                found.add(entry);
            }
        }
        return found;
    }

    public boolean contains(long hash) {
        return byHash.slot(hash) != SlotIndex.NONE;
    }

    /**
     * Returns whether every version that was put here with that stamp or a later one is still here. That spares a
     * search for each.
     */
    public boolean keptSince(long stamp) {
        return stamp > latestGone;
    }

    /** Visits the hashes of all entries, in no order. */
    void forEachHash(LongConsumer action) {
        byHash.forEach(action);
    }

    /** Returns all entries at this moment, without a copy. The map never changes, and any thread may read it. */
    public SortedView<Entry> snapshot() {
        EntrySlots version = slots.snapshot();
        return new SortedView<>(version, version::at);
    }

    /**
     * Pulls the memory that merging these entries will need into the cache, and changes nothing. A single look-up waits
     * for several cache misses in turn. Taking each step for the whole packet lets the processor wait for many at once
     * (group prefetching).
     */
    public void prefetch(List<StateFrame.Pushed> news) {
        if (news.size() < 2 || size() < CACHED_ENTRIES) {
            return;
        }
        int read = 0;
        for (StateFrame.Pushed pushed : news) {
            read += byHash.prefetch(pushed.entry().hash());
        }
        List<Entry> versions = slots.likelyReplaced(news);
        for (Entry version : versions) {
            read += version.id().kind();
        }
        for (Entry version : versions) {
            read += version.bytes() + byHash.prefetch(version.hash());
        }
        prefetched = read;
    }

    /** Returns a read-only view of all entries by id. */
    public NavigableMap<EntryId, Entry> entries() {
        return entries;
    }

    /** Adds an entry, or replaces the version with its id. */
    public Event.StateChanged put(Entry entry) {
        Entry before = find(entry.id());
        int slot = before == null ? freeSlot() : lastSlot;
        if (before == null) {
            slots.add(slot, entry);
        } else {
            forget(before, entry, slot);
            slots.replace(slot, entry);
        }
        lastFound = entry;
        lastSlot = slot;
        byHash.set(slot, entry.hash());
        sketch.onAdded(entry.hash());
        sum += entry.hash();
        dataChanges += StateKind.isData(entry.id().kind()) ? 1 : 0;
        bytes += entry.bytes();
        countFact(entry, 1);
        live += entry.deleted() ? 0 : 1;
        tombstoneBytes += entry.deleted() ? entry.bytes() : 0;
        if (entry.endStamp() != Long.MAX_VALUE) {
            (entry.deleted() ? tombstones : expiring).add(slot, entry.endStamp());
            if (entry.lapseStamp() != Long.MAX_VALUE) {
                // Within a millisecond the hash decides, so that all members go through them in one order.
                lapsing.add(slot, entry.lapseStamp() | (entry.hash() & (HybridClock.at(1) - 1)));
            }
        }
        return new Event.StateChanged(before, entry, slot);
    }

    /** Drops an entry that is here. */
    public Event.StateChanged remove(Entry entry) {
        Entry gone = Objects.requireNonNull(find(entry.id()));
        int slot = lastSlot;
        lastFound = null;
        slots.remove(slot);
        free.push(slot);
        byHash.clear(slot);
        forget(gone, null, slot);
        return new Event.StateChanged(gone, null, slot);
    }

    private int freeSlot() {
        return free.isEmpty() ? used++ : free.pop();
    }

    private void forget(Entry entry, @Nullable Entry successor, int slot) {
        latestGone = Math.max(latestGone, entry.stamp());
        sketch.onRemoved(entry.hash());
        sum -= entry.hash();
        bytes -= entry.bytes();
        countFact(entry, -1);
        live -= entry.deleted() ? 0 : 1;
        tombstoneBytes -= entry.deleted() ? entry.bytes() : 0;
        tombstones.remove(slot);
        expiring.remove(slot);
        lapsing.remove(slot);
        listener.onRemoved(entry, successor);
    }

    private void countFact(Entry entry, int change) {
        if (entry.id().kind() == StateKind.FACT) {
            facts += change;
            factBytes += (long) change * entry.bytes();
        }
    }

    private @Nullable Entry first(EndQueue queue) {
        return queue.first() == SlotIndex.NONE ? null : slots.at(queue.first());
    }

    /** Returns the entry with the earliest expiry, which may be past; null if none has one. */
    public @Nullable Entry firstExpiring() {
        return first(expiring);
    }

    /** Returns the entry with the earliest {@link Entry#lapseStamp}; null if none lapses. */
    public @Nullable Entry firstLapsing() {
        return first(lapsing);
    }

    /** Returns the entry with the earliest {@link Entry#endStamp}; null if none is deleted or has an expiry. */
    public @Nullable Entry firstEnding() {
        Entry tombstone = first(tombstones);
        Entry expired = first(expiring);
        return tombstone == null || (expired != null && expired.endStamp() < tombstone.endStamp())
                ? expired
                : tombstone;
    }

    /** Returns the end of {@link #firstEnding}; {@link Long#MAX_VALUE} if there is none. */
    public long firstEndStamp() {
        Entry first = firstEnding();
        return first == null ? Long.MAX_VALUE : first.endStamp();
    }

    /** Counts the tombstones that begin to age only after that stamp. */
    public int tombstonesAfter(long stamp) {
        return tombstones.countAfter(stamp);
    }

    /** Returns the approximate memory that the tombstones take. */
    public long tombstoneBytes() {
        return tombstoneBytes;
    }

    /** Returns all entries if they are at most so many, and otherwise an even sample. */
    public List<Entry> sample(int most) {
        int stride = 1 + used / most;
        List<Entry> sample = new ArrayList<>();
        for (int first = 0; first + stride <= used; first += stride) {
            // A fixed offset would see only one of several collections that are written in turn.
            Entry entry = slots.find(first + (int) ((Prng.mix(first) >>> 1) % stride));
            if (entry != null) {
                sample.add(entry);
            }
        }
        return sample;
    }

    /** Returns a sketch with at least that many cells. */
    public Sketch sketch(int cells) {
        return sketch.get(cells);
    }

    public long sum() {
        return sum;
    }

    /** Returns how many versions of data, as opposed to facts, were ever put here. */
    public long dataChanges() {
        return dataChanges;
    }

    public int size() {
        return slots.size();
    }

    /** Returns how many entries are not tombstones. */
    public int live() {
        return live;
    }

    /** Returns the approximate memory that all entries take. */
    public long bytes() {
        return bytes;
    }

    /** Returns how many entries are facts, or their tombstones. */
    public int facts() {
        return facts;
    }

    /** Returns the approximate memory that those take. */
    public long factBytes() {
        return factBytes;
    }
}
