package dev.hearsay.node.state.view;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.node.feature.ReservedFacts;
import dev.hearsay.node.feature.ReservedMaps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of shared state at one time, computed from its entries. Immutable. */
public final class EntriesView implements StateView {
    private final NavigableMap<EntryId, Entry> entries;
    private final CollectionSizes sizes;
    private final long wallMillis;
    private final long factMillis;
    private final @Nullable Supplier<RuntimeException> cannotTell;

    public EntriesView(NavigableMap<EntryId, Entry> entries, CollectionSizes sizes, long wallMillis, long factMillis) {
        this(entries, sizes, wallMillis, factMillis, null);
    }

    private EntriesView(
            NavigableMap<EntryId, Entry> entries,
            CollectionSizes sizes,
            long wallMillis,
            long factMillis,
            @Nullable Supplier<RuntimeException> cannotTell) {
        this.cannotTell = cannotTell;
        this.entries = entries;
        this.sizes = sizes;
        this.wallMillis = wallMillis;
        this.factMillis = factMillis;
    }

    /** Returns the same view, in which a look-up of one key, element or register throws that failure if it finds nothing. */
    public EntriesView incomplete(Supplier<RuntimeException> failure) {
        return new EntriesView(entries, sizes, wallMillis, factMillis, failure);
    }

    private boolean checked(boolean found) {
        if (!found && cannotTell != null) {
            throw cannotTell.get();
        }
        return found;
    }

    @Override
    public SortedMap<String, byte[]> facts(String member) {
        requireNonNull(member, "member is null");
        return arrays(visibleFacts(member, Bytes.EMPTY));
    }

    private SortedMap<Bytes, Bytes> visibleFacts(String member, Bytes prefix) {
        SortedMap<Bytes, Bytes> facts = Views.facts(entries, member, prefix, factMillis);
        facts.keySet().removeIf(ReservedFacts::contains);
        return facts;
    }

    @Override
    public SortedSet<String> names(StateType type) {
        requireNonNull(type, "type is null");
        if (type == StateType.FACT) {
            return Views.factOwners(entries, EntriesView::isVisibleFact, factMillis);
        }
        SortedSet<String> names = Views.names(entries, type.kind(), wallMillis);
        names.removeIf(name -> ReservedMaps.contains(EntryId.first(type.kind(), name)));
        return names;
    }

    private static boolean isVisibleFact(Bytes key) {
        return key.length() > 0 && !ReservedFacts.contains(key);
    }

    @Override
    public Optional<byte[]> mapValue(String map, String key) {
        requireNonNull(map, "map is null");
        requireNonNull(key, "key is null");
        Bytes value = Views.mapValue(entries, map, KeyText.bytes(key), wallMillis);
        checked(value != null);
        return Optional.ofNullable(value).map(Bytes::toArray);
    }

    @Override
    public SortedMap<String, byte[]> map(String name) {
        requireNonNull(name, "name is null");
        SortedMap<String, byte[]> values = new TreeMap<>();
        forEach(name, values::put);
        return values;
    }

    /** Visits the keys of a map, each with a copy of its value. */
    public void forEach(String map, BiConsumer<String, byte[]> action) {
        for (Entry entry : Views.collection(entries, StateKind.MAP, map)) {
            if (entry.holds(wallMillis)) {
                action.accept(KeyText.text(entry.id().key()), entry.value().toArray());
            }
        }
    }

    @Override
    public List<byte[]> set(String name) {
        return arrays(elements(requireNonNull(name, "name is null")));
    }

    /** Returns the elements of a set without copying them. */
    public List<Bytes> elements(String name) {
        List<Bytes> elements = new ArrayList<>();
        Bytes last = null;
        for (Entry entry : Views.collection(entries, StateKind.SET, name)) {
            // Each member that has added an element has its own entry.
            if (entry.holds(wallMillis) && !Objects.equals(entry.id().key(), last)) {
                last = entry.id().key();
                elements.add(last);
            }
        }
        return elements;
    }

    @Override
    public boolean contains(String set, byte[] element) {
        requireNonNull(set, "set is null");
        requireNonNull(element, "element is null");
        return checked(Views.contains(entries, set, Bytes.of(element), wallMillis));
    }

    @Override
    public long counter(String name) {
        requireNonNull(name, "name is null");
        return Views.counter(entries, name, wallMillis);
    }

    @Override
    public List<byte[]> register(String name) {
        requireNonNull(name, "name is null");
        List<byte[]> values = arrays(Views.register(entries, name, wallMillis));
        checked(!values.isEmpty());
        return values;
    }

    @Override
    public List<Item> page(StateType type, String collection, Bytes prefix, @Nullable Bytes after, int limit) {
        requireNonNull(type, "type is null");
        requireNonNull(collection, "collection is null");
        requireNonNull(prefix, "prefix is null");
        List<Item> page = new ArrayList<>();
        if (type == StateType.FACT) {
            // The prefix itself is the first possible key, so one fact can be read without the member's others.
            Bytes exact = limit == 1 && after == null && isVisibleFact(prefix)
                    ? Views.fact(entries, collection, prefix, factMillis)
                    : null;
            if (exact != null) {
                page.add(new Item(prefix, exact));
                return page;
            }
            visibleFacts(collection, prefix).forEach((key, value) -> offer(page, key, value, prefix, after, limit));
            return page;
        }
        if (type != StateType.MAP && type != StateType.SET) {
            throw new IllegalArgumentException("type is " + type + ": must be MAP, SET or FACT");
        }
        EntryId from =
                EntryId.first(type.kind(), collection, after != null && Views.begins(after, prefix) ? after : prefix);
        for (Entry entry : entries.subMap(from, true, EntryId.behind(type.kind(), collection), false)
                .values()) {
            Bytes key = entry.id().key();
            if (page.size() == limit || !Views.begins(key, prefix)) {
                break;
            }
            if (entry.holds(wallMillis)) {
                offer(page, key, entry.value(), prefix, after, limit);
            }
        }
        return page;
    }

    /** Adds an item if it belongs to the page, and only once if several owners have its key. */
    private static void offer(List<Item> page, Bytes key, Bytes value, Bytes prefix, @Nullable Bytes after, int limit) {
        boolean again = !page.isEmpty() && page.get(page.size() - 1).key().equals(key);
        boolean behind = after == null || EntryId.first(0, "", key).compareTo(EntryId.first(0, "", after)) > 0;
        if (page.size() < limit && !again && behind && Views.begins(key, prefix)) {
            page.add(new Item(key, value));
        }
    }

    @Override
    public int size() {
        int size = sizes.total(wallMillis)
                - size(StateKind.MAP, ReservedMaps.TOPIC_ENDS)
                - size(StateKind.MAP, ReservedMaps.HISTORY);
        for (String member : Views.names(entries, StateKind.FACT, factMillis)) {
            size += visibleFacts(member, Bytes.EMPTY).size();
        }
        return size;
    }

    /** Returns the {@link #names} of a type one by one, without collecting them. */
    public Stream<String> eachName(StateType type) {
        if (type == StateType.FACT) {
            return names(type).stream();
        }
        int kind = type.kind();
        return Stream.iterate(
                        entries.ceilingKey(EntryId.first(kind, "")),
                        id -> id != null && id.kind() == kind,
                        id -> entries.ceilingKey(EntryId.behind(kind, id.collection())))
                .filter(id -> !ReservedMaps.contains(id))
                .map(EntryId::collection)
                .filter(name -> size(kind, name) > 0);
    }

    /**
     * Returns the milliseconds until a key, an element, a counter or a register is gone: 0 if it is absent, and
     * {@link Long#MAX_VALUE} if it does not expire.
     *
     * @param key empty for a counter or register
     */
    public long millisToLive(int kind, String name, Bytes key) {
        long millis = 0;
        for (Entry entry : Views.key(entries, kind, name, key)) {
            if (entry.holds(wallMillis)) {
                millis = Math.max(millis, entry.expires() == 0 ? Long.MAX_VALUE : entry.expires() - wallMillis);
            }
        }
        return millis;
    }

    /** Returns how many {@link #names} a type has. Only facts are visited for that. */
    public int countNames(StateType type) {
        if (type == StateType.FACT) {
            return names(type).size();
        }
        long reserved = Stream.of(ReservedMaps.TOPIC_ENDS, ReservedMaps.HISTORY)
                .filter(name -> type == StateType.MAP && size(StateKind.MAP, name) > 0)
                .count();
        return sizes.collections(type.kind(), wallMillis) - (int) reserved;
    }

    /** Returns how many keys or elements a collection has. */
    public int size(int kind, String name) {
        return sizes.of(kind, name, wallMillis);
    }

    private static SortedMap<String, byte[]> arrays(SortedMap<Bytes, Bytes> values) {
        SortedMap<String, byte[]> arrays = new TreeMap<>();
        values.forEach((key, value) -> arrays.put(KeyText.text(key), value.toArray()));
        return arrays;
    }

    private static List<byte[]> arrays(Collection<Bytes> values) {
        List<byte[]> arrays = new ArrayList<>(values.size());
        values.forEach(value -> arrays.add(value.toArray()));
        return arrays;
    }
}
