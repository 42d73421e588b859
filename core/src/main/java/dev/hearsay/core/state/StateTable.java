package dev.hearsay.core.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import dev.hearsay.core.SlotIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a node keeps, of each id the greatest it has heard of; with a sum over all hashes and a {@link Sketch} that follow its
 * changes, so that comparing with another node costs the same for any number of entries.
 *
 * <p>An id keeps one slot of a list for as long as it is here. So a new version of an entry changes neither the order nor the index of ids.
 */
final class StateTable {
    /** Cells that are kept up from the start; more are made when they are asked for. A packet holds about as many. */
    static final int KEPT_CELLS = 64;

    private static final int SLACK = 1024;

    /** A smaller table stays in the processor's cache. */
    private static final int CACHED_ENTRIES = 256;

    private static final int RECENT_HASHES = 4096;

    private final long seed;
    private final List<@Nullable Entry> slots = new ArrayList<>();
    private final Deque<Integer> free = new ArrayDeque<>(0);
    private final SlotIndex byId = new SlotIndex();
    private final SlotIndex byHash = new SlotIndex();
    private final NavigableMap<EntryId, Integer> sorted = new TreeMap<>();
    private final NavigableMap<EntryId, Entry> entries = new SortedView<>(sorted, this::at);

    /** Entries that are over some day, the first of them first; those that are no longer in the table are skipped. */
    private final PriorityQueue<Entry> ending =
            new PriorityQueue<>(Comparator.comparingLong(Entry::over).thenComparing(Entry::id));

    private final LazySketch sketch = new LazySketch(this, KEPT_CELLS);

    /** The hash of each slot's entry, so that a search by hash need not visit the entry. */
    private long[] hashes = new long[0];

    /** Some hashes that came last and are still here, by their lowest bits; 0 for none. Each new entry is announced several times. */
    private long[] recent = new long[1];

    /** The slot that a search by id has found last, or -1. Merging one entry asks for its id several times. */
    private int lastFound = -1;

    /** Keeps the compiler from dropping the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    private long sum;
    private long bytes;
    private int live;

    /** @param seed differs between nodes, so that no set of ids or hashes collides at all of them */
    StateTable(long seed) {
        this.seed = seed;
    }

    @Nullable Entry find(EntryId id) {
        int slot = slotOf(id);
        return slot < 0 ? null : at(slot);
    }

    @Nullable Entry find(long hash) {
        int slot = slotOf(hash);
        return slot < 0 ? null : at(slot);
    }

    boolean contains(long hash) {
        return (hash != 0 && recent[recentAt(hash)] == hash) || slotOf(hash) >= 0;
    }

    private int recentAt(long hash) {
        return (int) hash & (recent.length - 1);
    }

    /** Visits the hashes of all entries, in no order. */
    void forEachHash(LongConsumer action) {
        for (int slot = 0; slot < slots.size(); slot++) {
            if (slots.get(slot) != null) {
                action.accept(hashes[slot]);
            }
        }
    }

    /**
     * Reads the memory that merging these entries will need; changes nothing. One look-up waits for several cache misses in turn. Step by step
     * for a whole packet, the processor waits for many at once (group prefetching).
     */
    void prefetch(List<StateFrame.Pushed> news) {
        if (news.size() < 2 || size() < CACHED_ENTRIES) {
            return;
        }
        int read = 0;
        int[] found = new int[news.size()];
        for (int i = 0; i < found.length; i++) {
            found[i] = tag(news.get(i).entry().id());
        }
        for (int i = 0; i < found.length; i++) {
            read += byId.prefetch(found[i])
                    + byHash.prefetch(tag(news.get(i).entry().hash()));
        }
        int known = 0;
        for (int i = 0; i < found.length; i++) {
            int cell = byId.first(found[i]);
            if (cell != SlotIndex.NONE) {
                found[known++] = byId.slot(cell);
            }
        }
        for (int i = 0; i < known; i++) {
            read += byHash.prefetch(tag(hashes[found[i]])) + (int) at(found[i]).stamp();
        }
        for (int i = 0; i < known; i++) {
            read += at(found[i]).bytes();
        }
        prefetched = read;
    }

    /** All entries by id; read only. */
    NavigableMap<EntryId, Entry> entries() {
        return entries;
    }

    /** Puts an entry in the place of another with its id, if there was one. */
    Event.StateChanged put(Entry entry) {
        int slot = slotOf(entry.id());
        Entry before = slot < 0 ? null : at(slot);
        if (before == null) {
            slot = freeSlot();
            byId.add(tag(entry.id()), slot);
            sorted.put(entry.id(), slot);
        } else {
            forget(before, slot);
        }
        slots.set(slot, entry);
        hashes[slot] = entry.hash();
        recent[recentAt(entry.hash())] = entry.hash();
        byHash.add(tag(entry.hash()), slot);
        sketch.onAdded(entry.hash());
        sum += entry.hash();
        bytes += entry.bytes();
        live += entry.deleted() ? 0 : 1;
        if (entry.over() != Long.MAX_VALUE) {
            ending.add(entry);
            tidyEnding();
        }
        return new Event.StateChanged(before, entry, slot);
    }

    /** Drops an entry that is here. */
    Event.StateChanged remove(Entry entry) {
        int slot = slotOf(entry.id());
        Entry gone = at(slot);
        lastFound = -1;
        slots.set(slot, null);
        free.push(slot);
        byId.remove(tag(gone.id()), slot);
        sorted.remove(gone.id());
        forget(gone, slot);
        return new Event.StateChanged(gone, null, slot);
    }

    private int freeSlot() {
        if (!free.isEmpty()) {
            return free.pop();
        }
        if (slots.size() == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * hashes.length + 1);
        }
        if (slots.size() == CACHED_ENTRIES) {
            recent = new long[RECENT_HASHES];
        }
        slots.add(null);
        return slots.size() - 1;
    }

    private Entry at(int slot) {
        return Objects.requireNonNull(slots.get(slot));
    }

    /** Negative if there is none. */
    @SuppressWarnings("ReferenceEquality") // A shortcut: the index finds an equal id.
    private int slotOf(EntryId id) {
        if (lastFound >= 0 && at(lastFound).id() == id) {
            return lastFound;
        }
        for (int cell = byId.first(tag(id)); cell != SlotIndex.NONE; cell = byId.next(cell)) {
            if (at(byId.slot(cell)).id().equals(id)) {
                lastFound = byId.slot(cell);
                return lastFound;
            }
        }
        return -1;
    }

    /** Likewise. */
    private int slotOf(long hash) {
        for (int cell = byHash.first(tag(hash)); cell != SlotIndex.NONE; cell = byHash.next(cell)) {
            if (hashes[byHash.slot(cell)] == hash) {
                return byHash.slot(cell);
            }
        }
        return -1;
    }

    /** Not {@link EntryId#hashCode}: keys come from users, and that collides on demand. */
    private int tag(EntryId id) {
        return tag(Fnv.bytes(Fnv.text(Fnv.octet(seed, id.kind()), id.collection()), id.key()) ^ id.owner());
    }

    private int tag(long hash) {
        return (int) Prng.mix(hash ^ seed);
    }

    private void forget(Entry entry, int slot) {
        byHash.remove(tag(entry.hash()), slot);
        if (recent[recentAt(entry.hash())] == entry.hash()) {
            recent[recentAt(entry.hash())] = 0;
        }
        sketch.onRemoved(entry.hash());
        sum -= entry.hash();
        bytes -= entry.bytes();
        live -= entry.deleted() ? 0 : 1;
    }

    /** Versions that were replaced do not stay here until their end, if they are many. */
    private void tidyEnding() {
        if (ending.size() > 2 * size() + SLACK) {
            ending.removeIf(entry -> find(entry.hash()) == null);
        }
    }

    /** Drops what was over at that time of the clocks, or before. */
    void dropOver(long time, Consumer<Event.StateChanged> dropped) {
        for (Entry first = ending.peek(); first != null && first.over() <= time; first = ending.peek()) {
            ending.remove();
            if (first.equals(find(first.id()))) {
                dropped.accept(remove(first));
            }
        }
    }

    /** At least so many cells. */
    Sketch sketch(int cells) {
        return sketch.get(cells);
    }

    long sum() {
        return sum;
    }

    int size() {
        return sorted.size();
    }

    /** How many are no tombstones. */
    int live() {
        return live;
    }

    /** What all entries take in memory, about. */
    long bytes() {
        return bytes;
    }
}
