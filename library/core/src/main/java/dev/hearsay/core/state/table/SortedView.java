package dev.hearsay.core.state.table;

import dev.hearsay.core.SlotIndex;
import dev.hearsay.core.state.EntryId;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A range of {@link EntrySlots} as a read-only map, which follows their changes. {@link #get} takes constant time. It has
 * no descending views and no navigable set of keys.
 *
 * @param <V> what a slot holds
 */
public final class SortedView<V> extends AbstractMap<EntryId, V> implements NavigableMap<EntryId, V> {
    private record Bound(EntryId id, boolean inclusive) {
        boolean admitsAfter(EntryId other) {
            return other.compareTo(id) >= (inclusive ? 0 : 1);
        }

        boolean admitsBefore(EntryId other) {
            return id.compareTo(other) >= (inclusive ? 0 : 1);
        }
    }

    /** No entry has these kinds. */
    private static final Bound START = new Bound(EntryId.first(Integer.MIN_VALUE, ""), true);

    private static final Bound END = new Bound(EntryId.first(Integer.MAX_VALUE, ""), true);

    private final EntrySlots slots;
    private final IntFunction<V> values;
    private final boolean withTombstones;
    private final Bound from;
    private final Bound to;

    SortedView(EntrySlots slots, IntFunction<V> values) {
        this(slots, values, true, START, END);
    }

    private SortedView(EntrySlots slots, IntFunction<V> values, boolean withTombstones, Bound from, Bound to) {
        this.slots = slots;
        this.values = values;
        this.withTombstones = withTombstones;
        this.from = from;
        this.to = to;
    }

    /** Returns this range without its tombstones, which then cost a walk nothing. */
    public SortedView<V> undeleted() {
        return new SortedView<>(slots, values, false, from, to);
    }

    @Override
    public @Nullable V get(Object key) {
        int slot = key instanceof EntryId id && from.admitsAfter(id) && to.admitsBefore(id)
                ? slots.slot(id)
                : SlotIndex.NONE;
        return slot == SlotIndex.NONE || (!withTombstones && slots.at(slot).deleted()) ? null : values.apply(slot);
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public boolean isEmpty() {
        return first() == null;
    }

    @Override
    public Set<Map.Entry<EntryId, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                if (withTombstones && from.id.equals(START.id) && to.id.equals(END.id)) {
                    return slots.size();
                }
                int size = 0;
                for (Cursor cursor = new Cursor(); cursor.hasNext(); cursor.nextId()) {
                    size++;
                }
                return size;
            }

            @Override
            public Iterator<Map.Entry<EntryId, V>> iterator() {
                return new Cursor();
            }
        };
    }

    /** Walks the range leaf by leaf. */
    private final class Cursor implements Iterator<Map.Entry<EntryId, V>> {
        private List<EntryId> run = slots.sorted(withTombstones).runAfter(from.id, from.inclusive);
        private int at;

        @Override
        public boolean hasNext() {
            return at < run.size() && to.admitsBefore(run.get(at));
        }

        @Override
        public Map.Entry<EntryId, V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return entry(nextId());
        }

        EntryId nextId() {
            EntryId id = run.get(at++);
            if (at == run.size()) {
                run = slots.sorted(withTombstones).runAfter(id, false);
                at = 0;
            }
            return id;
        }
    }

    private @Nullable EntryId first() {
        Cursor cursor = new Cursor();
        return cursor.hasNext() ? cursor.nextId() : null;
    }

    private @Nullable EntryId last() {
        EntryId id = slots.sorted(withTombstones).lastBefore(to.id, to.inclusive);
        return id != null && from.admitsAfter(id) ? id : null;
    }

    private Map.Entry<EntryId, V> entry(EntryId id) {
        return new SimpleImmutableEntry<>(id, values.apply(slots.slot(id)));
    }

    private Map.@Nullable Entry<EntryId, V> entryOrNull(@Nullable EntryId id) {
        return id == null ? null : entry(id);
    }

    @Override
    public @Nullable EntryId lowerKey(EntryId id) {
        return headMap(id, false).last();
    }

    @Override
    public Map.@Nullable Entry<EntryId, V> lowerEntry(EntryId id) {
        return entryOrNull(lowerKey(id));
    }

    @Override
    public @Nullable EntryId floorKey(EntryId id) {
        return headMap(id, true).last();
    }

    @Override
    public Map.@Nullable Entry<EntryId, V> floorEntry(EntryId id) {
        return entryOrNull(floorKey(id));
    }

    @Override
    public @Nullable EntryId ceilingKey(EntryId id) {
        return tailMap(id, true).first();
    }

    @Override
    public Map.@Nullable Entry<EntryId, V> ceilingEntry(EntryId id) {
        return entryOrNull(ceilingKey(id));
    }

    @Override
    public @Nullable EntryId higherKey(EntryId id) {
        return tailMap(id, false).first();
    }

    @Override
    public Map.@Nullable Entry<EntryId, V> higherEntry(EntryId id) {
        return entryOrNull(higherKey(id));
    }

    @Override
    public EntryId firstKey() {
        return Optional.ofNullable(first()).orElseThrow(NoSuchElementException::new);
    }

    @Override
    public Map.@Nullable Entry<EntryId, V> firstEntry() {
        return entryOrNull(first());
    }

    @Override
    public EntryId lastKey() {
        return Optional.ofNullable(last()).orElseThrow(NoSuchElementException::new);
    }

    @Override
    public Map.@Nullable Entry<EntryId, V> lastEntry() {
        return entryOrNull(last());
    }

    @Override
    public SortedView<V> headMap(EntryId id, boolean inclusive) {
        return to.admitsBefore(id)
                ? new SortedView<>(slots, values, withTombstones, from, new Bound(id, inclusive))
                : this;
    }

    @Override
    public NavigableMap<EntryId, V> headMap(EntryId id) {
        return headMap(id, false);
    }

    @Override
    public SortedView<V> tailMap(EntryId id, boolean inclusive) {
        return from.admitsAfter(id)
                ? new SortedView<>(slots, values, withTombstones, new Bound(id, inclusive), to)
                : this;
    }

    @Override
    public NavigableMap<EntryId, V> tailMap(EntryId id) {
        return tailMap(id, true);
    }

    @Override
    public NavigableMap<EntryId, V> subMap(EntryId low, boolean withLow, EntryId high, boolean withHigh) {
        return tailMap(low, withLow).headMap(high, withHigh);
    }

    @Override
    public NavigableMap<EntryId, V> subMap(EntryId low, EntryId high) {
        return subMap(low, true, high, false);
    }

    @Override
    public @Nullable Comparator<? super EntryId> comparator() {
        return null;
    }

    @Override
    public Map.Entry<EntryId, V> pollFirstEntry() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map.Entry<EntryId, V> pollLastEntry() {
        throw new UnsupportedOperationException();
    }

    @Override
    public NavigableSet<EntryId> navigableKeySet() {
        throw new UnsupportedOperationException();
    }

    @Override
    public NavigableSet<EntryId> descendingKeySet() {
        throw new UnsupportedOperationException();
    }

    @Override
    public NavigableMap<EntryId, V> descendingMap() {
        throw new UnsupportedOperationException();
    }
}
