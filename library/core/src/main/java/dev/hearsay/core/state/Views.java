package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.BytesAccess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes the values of the shared types, as pure functions of the entries by id and of the time. The time, in
 * milliseconds since 1970, decides which entries have expired.
 */
public final class Views {
    private Views() {}

    /** Returns a member's facts whose keys have that prefix, without visiting the others. {@link FactVisibility} decides which count. */
    public static SortedMap<Bytes, Bytes> facts(
            NavigableMap<EntryId, Entry> entries, String member, Bytes prefix, long wallMillis) {
        SortedMap<Bytes, Bytes> facts = new TreeMap<>(EntryId::compare);
        Entry boot = entries.get(EntryId.first(StateKind.FACT, member));
        EntryId first = EntryId.first(StateKind.FACT, member, prefix);
        for (Entry entry :
                entries.subMap(first, EntryId.behind(StateKind.FACT, member)).values()) {
            if (!begins(entry.id().key(), prefix)) {
                break;
            }
            if (entry.id().key().length() > 0 && counts(entry, boot, wallMillis)) {
                facts.put(entry.id().key(), entry.value());
            }
        }
        return facts;
    }

    /** Returns one of the {@link #facts}; null if there is none. */
    public static @Nullable Bytes fact(
            NavigableMap<EntryId, Entry> entries, String member, Bytes key, long wallMillis) {
        Entry entry = entries.get(EntryId.first(StateKind.FACT, member, key));
        return entry != null && counts(entry, entries.get(EntryId.first(StateKind.FACT, member)), wallMillis)
                ? entry.value()
                : null;
    }

    /** Returns the members that have any of the {@link #facts} with a wanted key, in one pass over all facts. */
    public static SortedSet<String> factOwners(
            NavigableMap<EntryId, Entry> entries, Predicate<Bytes> wanted, long wallMillis) {
        SortedSet<String> owners = new TreeSet<>();
        EntryId end = EntryId.first(StateKind.FACT + 1, "");
        // A member's boot entry precedes its facts. Null once the member is known to be an owner.
        Entry boot = null;
        for (Entry entry :
                entries.subMap(EntryId.first(StateKind.FACT, ""), end).values()) {
            EntryId id = entry.id();
            if (id.key().length() == 0) {
                boot = id.owner() == 0 ? entry : boot;
            } else if (boot != null
                    && boot.id().collection().equals(id.collection())
                    && counts(entry, boot, wallMillis)
                    && wanted.test(id.key())) {
                owners.add(id.collection());
                boot = null;
            }
        }
        return owners;
    }

    private static boolean counts(Entry fact, @Nullable Entry boot, long wallMillis) {
        return boot != null && boot.holds(wallMillis) && FactVisibility.counts(fact, boot) && fact.holds(wallMillis);
    }

    /** Returns whether the key has that prefix. */
    public static boolean begins(Bytes key, Bytes prefix) {
        int length = prefix.length();
        return key.length() >= length
                && Arrays.equals(BytesAccess.array(key), 0, length, BytesAccess.array(prefix), 0, length);
    }

    /** Returns the value of a key of a map; null if there is none. */
    public static @Nullable Bytes mapValue(
            NavigableMap<EntryId, Entry> entries, String map, Bytes key, long wallMillis) {
        Entry entry = entries.get(EntryId.first(StateKind.MAP, map, key));
        return entry != null && entry.holds(wallMillis) ? entry.value() : null;
    }

    /** Returns whether an element is in a set. */
    public static boolean contains(NavigableMap<EntryId, Entry> entries, String set, Bytes element, long wallMillis) {
        for (Entry entry : key(entries, StateKind.SET, set, element)) {
            if (entry.holds(wallMillis)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the value of a counter: 0 if nobody has counted. It wraps around like a {@code long}. */
    public static long counter(NavigableMap<EntryId, Entry> entries, String counter, long wallMillis) {
        long value = 0;
        for (Entry entry : collection(entries, StateKind.COUNTER, counter)) {
            if (entry.holds(wallMillis)) {
                value += PnCount.of(entry.value()).value();
            }
        }
        return value;
    }

    /**
     * Returns the values of a register in the order of their owners: none if it is empty, several after concurrent
     * writes.
     */
    public static List<Bytes> register(NavigableMap<EntryId, Entry> entries, String register, long wallMillis) {
        List<Bytes> values = new ArrayList<>();
        for (Entry entry : collection(entries, StateKind.REGISTER, register)) {
            if (entry.holds(wallMillis)) {
                values.add(entry.value());
            }
        }
        return values;
    }

    /** Returns the names of the collections of a kind that are not empty. */
    public static SortedSet<String> names(NavigableMap<EntryId, Entry> entries, int kind, long wallMillis) {
        SortedSet<String> names = collections(entries, kind);
        names.removeIf(name -> collection(entries, kind, name).stream().noneMatch(entry -> entry.holds(wallMillis)));
        return names;
    }

    /** Returns the names of the collections of a kind that have entries, even if those are deleted or expired. */
    public static SortedSet<String> collections(NavigableMap<EntryId, Entry> entries, int kind) {
        SortedSet<String> names = new TreeSet<>();
        EntryId id = entries.ceilingKey(EntryId.first(kind, ""));
        while (id != null && id.kind() == kind) {
            names.add(id.collection());
            id = entries.ceilingKey(EntryId.behind(kind, id.collection()));
        }
        return names;
    }

    /** Returns all entries of a collection, including deleted and expired ones. */
    public static Collection<Entry> collection(NavigableMap<EntryId, Entry> entries, int kind, String name) {
        return entries.subMap(EntryId.first(kind, name), true, EntryId.behind(kind, name), false)
                .values();
    }

    /** Returns all entries of a key, one for each owner, including deleted and expired ones. */
    public static Collection<Entry> key(NavigableMap<EntryId, Entry> entries, int kind, String name, Bytes key) {
        return entries.subMap(EntryId.first(kind, name, key), true, EntryId.last(kind, name, key), true)
                .values();
    }
}
