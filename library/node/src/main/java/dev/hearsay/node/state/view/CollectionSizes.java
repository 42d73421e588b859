package dev.hearsay.node.state.view;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * How many keys each map, set, counter and register has, so that {@code size()} need not count them. Immutable.
 *
 * <p>Keys expire by the reader's clock, without a change of the state. Their ends are therefore kept in order, and a reader subtracts those
 * that have passed. That takes logarithmic time, and constant time in a collection without expiry.
 *
 * @param sizes by the first id of each collection
 * @param keys of all collections, expired or not
 * @param firstEnds the first end in each collection that has one, with the collection's first id
 */
public record CollectionSizes(TreePMap<EntryId, Size> sizes, int keys, TreePSet<End> firstEnds) {
    /** The sizes of an empty state. */
    public static final CollectionSizes NONE = new CollectionSizes(TreePMap.empty(), 0, Size.EMPTY.ends);

    /** The end of a key that is not there, and of one that does not expire. */
    private static final long ABSENT = Long.MIN_VALUE;

    private static final long NEVER = Long.MAX_VALUE;

    /** When a key expires, in milliseconds since 1970. The key is null only in a search, and then stands behind all keys. */
    record End(long millis, @Nullable EntryId key) implements Comparable<End> {
        @Override
        public int compareTo(End other) {
            return millis != other.millis
                    ? Long.compare(millis, other.millis)
                    : Objects.compare(key, other.key, Comparator.nullsLast(Comparator.<EntryId>naturalOrder()));
        }
    }

    record Size(int keys, TreePSet<End> ends) {
        static final Size EMPTY = new Size(0, TreePSet.empty());

        Size plus(End end) {
            return end.millis == ABSENT ? this : new Size(keys + 1, end.millis == NEVER ? ends : ends.plus(end));
        }

        Size minus(End end) {
            return end.millis == ABSENT ? this : new Size(keys - 1, end.millis == NEVER ? ends : ends.minus(end));
        }

        long firstEnd() {
            return ends.isEmpty() ? NEVER : ends.first().millis;
        }

        int at(long wallMillis) {
            return ends.isEmpty()
                    ? keys
                    : keys - ends.headSet(new End(wallMillis, null), true).size();
        }
    }

    /**
     * Returns the sizes after a change.
     *
     * @param entries as they are after it
     */
    CollectionSizes after(Event.StateChanged change, NavigableMap<EntryId, Entry> entries) {
        Entry subject = change.after() == null ? change.before() : change.after();
        long before = end(change.before());
        long after = end(change.after());
        if (subject == null || before == after || !StateKind.isData(subject.id().kind())) {
            return this;
        }
        EntryId id = subject.id();
        long others = id.owner() == 0 ? ABSENT : endAtOtherOwners(id, entries);
        if (others >= before && others >= after) {
            return this;
        }
        EntryId collection = EntryId.first(id.kind(), id.collection());
        EntryId key = id.owner() == 0 ? id : EntryId.first(id.kind(), id.collection(), id.key());
        Size old = sizes.getOrDefault(collection, Size.EMPTY);
        Size size = old.minus(new End(Math.max(before, others), key)).plus(new End(Math.max(after, others), key));
        return new CollectionSizes(
                size.keys == 0 ? sizes.minus(collection) : sizes.plus(collection, size),
                keys - old.keys + size.keys,
                firstEndsAfter(collection, old.firstEnd(), size.firstEnd()));
    }

    private TreePSet<End> firstEndsAfter(EntryId collection, long before, long after) {
        if (before == after) {
            return firstEnds;
        }
        TreePSet<End> others = firstEnds.minus(new End(before, collection));
        return after == NEVER ? others : others.plus(new End(after, collection));
    }

    /** Returns when the other owners' entries of a key end. A key lasts as long as any of them. */
    private static long endAtOtherOwners(EntryId id, NavigableMap<EntryId, Entry> entries) {
        // The later owners first: a clear deletes in order, and would otherwise pass all its tombstones for each.
        long later = latestEnd(entries.subMap(id, false, EntryId.last(id.kind(), id.collection(), id.key()), true));
        return later == NEVER
                ? NEVER
                : Math.max(
                        later,
                        latestEnd(
                                entries.subMap(EntryId.first(id.kind(), id.collection(), id.key()), true, id, false)));
    }

    private static long latestEnd(NavigableMap<EntryId, Entry> entries) {
        long latest = ABSENT;
        for (Entry entry : entries.values()) {
            latest = Math.max(latest, end(entry));
            if (latest == NEVER) {
                break;
            }
        }
        return latest;
    }

    private static long end(@Nullable Entry entry) {
        if (entry == null || entry.deleted()) {
            return ABSENT;
        }
        return entry.expires() == 0 ? NEVER : entry.expires();
    }

    /** Returns the number of keys in one collection at that time. */
    int of(int kind, String name, long wallMillis) {
        return sizes.getOrDefault(EntryId.first(kind, name), Size.EMPTY).at(wallMillis);
    }

    /** Returns how many collections of a kind have a key at that time. */
    int collections(int kind, long wallMillis) {
        int count = sizes.subMap(EntryId.first(kind, ""), EntryId.first(kind + 1, ""))
                .size();
        for (End first : firstEnds.headSet(new End(wallMillis, null), true)) {
            if (first.key != null && first.key.kind() == kind && of(kind, first.key.collection(), wallMillis) == 0) {
                count--;
            }
        }
        return count;
    }

    /** Returns the number of keys in one collection, expired or not. */
    int stored(int kind, String name) {
        return sizes.getOrDefault(EntryId.first(kind, name), Size.EMPTY).keys;
    }

    /** Returns the number of keys in all collections at that time. */
    int total(long wallMillis) {
        int total = keys;
        for (End first : firstEnds.headSet(new End(wallMillis, null), true)) {
            Size size = sizes.getOrDefault(first.key, Size.EMPTY);
            total -= size.keys - size.at(wallMillis);
        }
        return total;
    }
}
