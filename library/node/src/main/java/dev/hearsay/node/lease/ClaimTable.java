package dev.hearsay.node.lease;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.node.lease.LeaseMessage.Held;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The claims and attempts that this member has agreed to, its own included. After a split, they may overlap for a
 * moment. On the loop, except {@link #holders}.
 */
final class ClaimTable {
    /** A claim, or an attempt at one while its token is 0. */
    record Entry(String member, Held claim) {
        /** Of two claims that overlap, the greater one stays. */
        static final Comparator<Entry> RANK =
                Comparator.<Entry>comparingLong(entry -> entry.claim.token()).thenComparing(Entry::member);

        boolean held() {
            return claim.token() != 0;
        }
    }

    private final Map<String, Map<Long, Entry>> byMember = new HashMap<>();
    private volatile TreePMap<String, List<Entry>> byName = TreePMap.empty();
    private int names;

    /** Returns how many names the entries have together. */
    int size() {
        return names;
    }

    /** Adds an entry, or replaces that of the same attempt. */
    void put(Entry entry) {
        TreePMap<String, List<Entry>> next = without(forget(entry.member, entry.claim.attempt()));
        for (String name : entry.claim.names()) {
            List<Entry> others = next.getOrDefault(name, List.of());
            next = next.plus(
                    name, Stream.concat(others.stream(), Stream.of(entry)).toList());
        }
        byMember.computeIfAbsent(entry.member, member -> new LinkedHashMap<>()).put(entry.claim.attempt(), entry);
        names += entry.claim.names().size();
        byName = next;
    }

    /** Removes an entry and returns it, or null if there is none. */
    @Nullable Entry remove(String member, long attempt) {
        Entry entry = forget(member, attempt);
        byName = without(entry);
        return entry;
    }

    private @Nullable Entry forget(String member, long attempt) {
        Map<Long, Entry> entries = byMember.get(member);
        Entry entry = entries == null ? null : entries.remove(attempt);
        if (entries != null && entries.isEmpty()) {
            byMember.remove(member);
        }
        names -= entry == null ? 0 : entry.claim.names().size();
        return entry;
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the names of a large claim for each of them would be quadratic.
    private TreePMap<String, List<Entry>> without(@Nullable Entry entry) {
        TreePMap<String, List<Entry>> next = byName;
        for (String name : entry == null ? List.<String>of() : entry.claim.names()) {
            List<Entry> rest = next.getOrDefault(name, List.of()).stream()
                    .filter(other -> other != entry)
                    .toList();
            next = rest.isEmpty() ? next.minus(name) : next.plus(name, rest);
        }
        return next;
    }

    @Nullable Entry find(String member, long attempt) {
        Map<Long, Entry> entries = byMember.get(member);
        return entries == null ? null : entries.get(attempt);
    }

    /** Returns a copy of a member's entries. */
    List<Entry> of(String member) {
        Map<Long, Entry> entries = byMember.get(member);
        return entries == null ? List.of() : List.copyOf(entries.values());
    }

    /** Returns the entries that have exactly one of the names. An entry may come more than once. */
    Stream<Entry> at(List<String> wanted) {
        return wanted.stream().flatMap(name -> byName.getOrDefault(name, List.of()).stream());
    }

    /** Returns the entries that exclude one of the names. An entry may come more than once. */
    Stream<Entry> overlapping(List<String> wanted) {
        return wanted.stream().flatMap(name -> around(byName, name).stream()).flatMap(at -> at.getValue().stream());
    }

    /** Returns whether a claim is held that keeps the member from these names. Its own claims may overlap. */
    boolean isTakenFor(String member, List<String> wanted) {
        return at(wanted).anyMatch(Entry::held)
                || overlapping(wanted).anyMatch(entry -> entry.held() && !entry.member.equals(member));
    }

    /** Returns the holders of all names, in order. Any thread. */
    List<Holder> holders() {
        return holders(byName.entrySet());
    }

    /** Returns the holders of the names that exclude one, in order. Any thread. */
    List<Holder> holders(String name) {
        return holders(around(byName, name));
    }

    private static List<Holder> holders(Collection<Map.Entry<String, List<Entry>>> names) {
        return names.stream()
                .flatMap(at -> at.getValue().stream()
                        .filter(Entry::held)
                        .max(Entry.RANK)
                        .map(entry -> new Holder(at.getKey(), entry.member, entry.claim.token(), entry.claim.agreed()))
                        .stream())
                .toList();
    }

    /** Returns the folders above a name, the name itself, and all below it if it is a folder. */
    private static List<Map.Entry<String, List<Entry>>> around(TreePMap<String, List<Entry>> all, String name) {
        List<Map.Entry<String, List<Entry>>> found = new ArrayList<>();
        for (int end = 1; end <= name.length(); end++) {
            if (end == name.length() || name.charAt(end - 1) == '/') {
                String prefix = name.substring(0, end);
                var at = all.ceilingEntry(prefix);
                if (at != null && at.getKey().equals(prefix)) {
                    found.add(at);
                }
            }
        }
        var below = name.endsWith("/") ? all.higherEntry(name) : null;
        while (below != null && below.getKey().startsWith(name)) {
            found.add(below);
            below = all.higherEntry(below.getKey());
        }
        return found;
    }
}
