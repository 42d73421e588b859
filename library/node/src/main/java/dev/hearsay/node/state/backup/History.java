package dev.hearsay.node.state.backup;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.node.feature.ReservedMaps;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The spans of time that a state stems from, which tell whether it continues a backup. They are entries of a reserved map, and so
 * last exactly as long as the data: in replicas, state files and backups.
 *
 * <p>The first export opens a span at the oldest write. An import adds the backup's spans, but ends them when the backup was taken. So
 * two clusters that have imported the same file do not continue each other. The start of a span is also its name, which keeps a clock
 * that was set back from passing for an old cluster. Times are milliseconds since 1970. Not thread-safe.
 */
public final class History {
    private static final long OPEN = Long.MAX_VALUE;

    /** Each restore adds a span. Beyond this guess, the oldest ones are no longer passed on. */
    private static final int MAX_SPANS = 100;

    /** The end of each span, by its start. */
    private final TreeMap<Long, Long> spans = new TreeMap<>();

    /** Returns the history of a state. */
    public static History of(NavigableMap<EntryId, Entry> state) {
        History history = new History();
        Views.collection(state, StateKind.MAP, ReservedMaps.HISTORY).forEach(history::take);
        return history;
    }

    /** Adds an entry if it belongs to the history's map, and returns whether it does. */
    boolean take(Entry entry) {
        if (entry.id().kind() != StateKind.MAP || !entry.id().collection().equals(ReservedMaps.HISTORY)) {
            return false;
        }
        String start = entry.id().key().text();
        String end = entry.value().text();
        if (!entry.deleted() && start.matches("-?[0-9]{1,18}") && end.matches("(-?[0-9]{1,18})?")) {
            add(Long.parseLong(start), end.isEmpty() ? OPEN : Long.parseLong(end));
        }
        return true;
    }

    private void add(long start, long end) {
        spans.merge(start, end, Math::max);
        if (spans.size() > MAX_SPANS) {
            spans.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .ifPresent(oldest -> spans.remove(oldest.getKey()));
        }
    }

    /** Returns whether a span lasts to the present. None does before the first export, or in a backup of release 0.9.0. */
    public boolean isOpen() {
        return spans.containsValue(OPEN);
    }

    /** Opens a span, and returns its entry. */
    public Entry open(long startMillis) {
        add(startMillis, OPEN);
        return entry(startMillis, OPEN);
    }

    /** Returns what a state inherits by importing a backup with this history. */
    History endedAt(long takenMillis) {
        History ended = new History();
        spans.forEach((start, end) -> ended.add(start, end == OPEN ? takenMillis : end));
        if (!isOpen()) {
            ended.add(takenMillis, takenMillis);
        }
        return ended;
    }

    /** Returns the entries that the other history needs to include this one. */
    public List<Entry> beyond(History other) {
        return spans.entrySet().stream()
                .filter(span -> !other.reaches(span.getKey(), span.getValue()))
                .map(span -> entry(span.getKey(), span.getValue()))
                .toList();
    }

    /** Returns whether this history includes the state from which a backup was taken. */
    boolean continues(History backup, long takenMillis) {
        if (backup.isOpen()) {
            return backup.spans.entrySet().stream()
                    .allMatch(span -> span.getValue() != OPEN || reaches(span.getKey(), takenMillis));
        }
        // A backup of release 0.9.0 has only its time. If that release wrote both, nothing can be told.
        return !isOpen() || spans.headMap(takenMillis, true).values().stream().anyMatch(end -> end >= takenMillis);
    }

    private boolean reaches(long start, long millis) {
        return spans.getOrDefault(start, Long.MIN_VALUE) >= millis;
    }

    List<Entry> entries() {
        return beyond(new History());
    }

    private static Entry entry(long start, long end) {
        EntryId id = new EntryId(StateKind.MAP, ReservedMaps.HISTORY, Bytes.of(Long.toString(start)), 0);
        return Entry.of(id, 0, 0, 0, end == OPEN ? Bytes.EMPTY : Bytes.of(Long.toString(end)));
    }
}
