package dev.hearsay.core.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a node keeps, of each id the greatest it has heard of; with a sum over all hashes and a {@link Sketch} that follow its
 * changes, so that comparing with another node costs the same for any number of entries.
 */
final class StateTable {
    /** Cells that are kept up from the start; more are made when they are asked for. A packet holds about as many. */
    static final int KEPT_CELLS = 64;

    private static final int SLACK = 1024;

    /** Looked up only. Ids are comparable, so those that collide on purpose cost no more than in a tree. */
    private final Map<EntryId, Entry> byId = new HashMap<>();

    /** Apart from the entries, so that a new version of one costs no walk through a tree. */
    private final NavigableMap<EntryId, EntryId> ids = new TreeMap<>();

    private final NavigableMap<EntryId, Entry> entries =
            new SortedView<>(ids, id -> Objects.requireNonNull(byId.get(id)));

    private final HashIndex byHash;

    /** Entries that are over some day, the first of them first; those that are no longer in the table are skipped. */
    private final PriorityQueue<Entry> ending =
            new PriorityQueue<>(Comparator.comparingLong(Entry::over).thenComparing(Entry::id));

    private final LazySketch sketch;
    private long sum;
    private long bytes;
    private int live;

    /** @param seed see {@link HashIndex} */
    StateTable(long seed) {
        byHash = new HashIndex(seed);
        sketch = new LazySketch(byHash, KEPT_CELLS);
    }

    @Nullable Entry find(EntryId id) {
        return byId.get(id);
    }

    @Nullable Entry find(long hash) {
        return byHash.find(hash);
    }

    boolean contains(long hash) {
        return byHash.contains(hash);
    }

    /** All entries by id; read only. */
    NavigableMap<EntryId, Entry> entries() {
        return entries;
    }

    /** Puts an entry in the place of another with its id, if there was one: that is returned. */
    @Nullable Entry put(Entry entry) {
        Entry before = byId.put(entry.id(), entry);
        if (before != null) {
            forget(before);
        } else {
            ids.put(entry.id(), entry.id());
        }
        byHash.put(entry);
        sketch.onAdded(entry.hash());
        sum += entry.hash();
        bytes += entry.bytes();
        live += entry.deleted() ? 0 : 1;
        if (entry.over() != Long.MAX_VALUE) {
            ending.add(entry);
            tidyEnding();
        }
        return before;
    }

    /** Drops an entry. */
    void remove(Entry entry) {
        byId.remove(entry.id());
        ids.remove(entry.id());
        forget(entry);
    }

    private void forget(Entry entry) {
        byHash.remove(entry.hash());
        sketch.onRemoved(entry.hash());
        sum -= entry.hash();
        bytes -= entry.bytes();
        live -= entry.deleted() ? 0 : 1;
    }

    /** Versions that were replaced do not stay here until their end, if they are many. */
    private void tidyEnding() {
        if (ending.size() > 2 * byId.size() + SLACK) {
            ending.removeIf(entry -> find(entry.hash()) == null);
        }
    }

    /** Drops what was over at that time of the clocks, or before. */
    void dropOver(long time, Consumer<Entry> dropped) {
        for (Entry first = ending.peek(); first != null && first.over() <= time; first = ending.peek()) {
            ending.remove();
            if (find(first.hash()) != null) {
                remove(first);
                dropped.accept(first);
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
        return byId.size();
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
