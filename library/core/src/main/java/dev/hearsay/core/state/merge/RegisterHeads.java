package dev.hearsay.core.state.merge;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the entries of a register's write together on the wire.
 *
 * <p>A write is a new value, and a tombstone for each value that it replaces. A member that got only the tombstone
 * would read an empty register, for good if the writer then crashed. One that got only the value would read a conflict.
 * So every message with an entry of a register also has the register's <i>head</i> at the sender: its values, and the
 * tombstones that their writers made. A receiver of any release merges a message in one step.
 */
public final class RegisterHeads {
    private static final int MAX_CACHED = 32;

    private final StateTable table;

    /** Heads by register, while the table has that sum. Finding one passes an entry for each process that has written it. */
    private final Map<String, List<Entry>> cached = new HashMap<>();

    private long cachedSum;

    public RegisterHeads(StateTable table) {
        this.table = table;
    }

    /** Returns the other entries that must travel with this one; none unless it belongs to a register. */
    public List<Entry> companions(Entry entry) {
        if (entry.id().kind() != StateKind.REGISTER) {
            return List.of();
        }
        if (cachedSum != table.sum() || cached.size() == MAX_CACHED) {
            cachedSum = table.sum();
            cached.clear();
        }
        List<Entry> companions =
                new ArrayList<>(cached.computeIfAbsent(entry.id().collection(), this::head));
        companions.remove(entry);
        return companions;
    }

    private List<Entry> head(String register) {
        List<Entry> values = new ArrayList<>();
        List<Entry> tombstones = new ArrayList<>();
        for (Entry each : Views.collection(table.entries(), StateKind.REGISTER, register)) {
            (each.deleted() ? tombstones : values).add(each);
        }
        Set<Long> writers = new HashSet<>();
        values.forEach(value -> writers.add(value.writer()));
        tombstones.removeIf(each -> !writers.contains(each.writer()));
        // A chunk of each at most, so that any head fits into a message.
        List<Entry> head = Chunks.first(tombstones);
        head.addAll(Chunks.first(values));
        return head;
    }

    /** Returns the leading entries that fit into so many bytes together with their companions, but at least one. */
    public List<Entry> firstChunk(Iterable<Entry> entries, long mostBytes) {
        Additions additions = new Additions();
        return Chunks.first(entries, mostBytes, additions::add);
    }

    /** Returns the entries with the companions that they lack. Those come first, because a fetch resumes after the last. */
    public List<Entry> complete(List<Entry> entries) {
        Additions additions = new Additions();
        entries.forEach(additions::add);
        if (additions.lacking.isEmpty()) {
            return entries;
        }
        List<Entry> all = new ArrayList<>(additions.lacking);
        all.addAll(entries);
        return all;
    }

    /** The companions that a growing message lacks. */
    private final class Additions {
        private final Set<String> registers = new HashSet<>();
        private final Set<Entry> lacking = new LinkedHashSet<>();

        /** Notes the message's next entry, and returns by how many bytes the complete message grows. */
        long add(Entry entry) {
            long bytes = lacking.remove(entry) ? 0 : entry.bytes();
            if (entry.id().kind() == StateKind.REGISTER
                    && registers.add(entry.id().collection())) {
                for (Entry companion : companions(entry)) {
                    lacking.add(companion);
                    bytes += companion.bytes();
                }
            }
            return bytes;
        }
    }
}
