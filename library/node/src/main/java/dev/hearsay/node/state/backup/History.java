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
 * Tells whether a state has received the writes of a backup, although backups have no stamps and deletions are forgotten.
 *
 * <p>Each process that exports has a <i>span</i>. It is open in that process's backups, and in the shared state it ends at the last of
 * them. A state therefore continues a backup if it has the backup's open spans up to the backup's time. The other side of a split and an
 * old state file lack that end, as they lack the writes. An import adds the same ends.
 *
 * <p>Spans are entries of a reserved map, and so last exactly as long as the data: in replicas, state files and backups. Release 0.10.0
 * opened one span for the whole cluster, which stays open. Times are milliseconds since 1970. Not thread-safe.
 */
public final class History {
    private static final long OPEN = Long.MAX_VALUE;

    /** Beyond this guess, the span that ended first is dropped. */
    private static final int MAX_SPANS = 100;

    /** Names of processes' spans begin here, so that release 0.10.0 does not take one for a time. */
    private static final long FIRST_NAME = 100_000_000_000_000_000L;

    /** The end of each span, by its name. */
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
        String name = entry.id().key().text();
        String end = entry.value().text();
        if (!entry.deleted() && name.matches("-?[0-9]{1,18}") && end.matches("(-?[0-9]{1,18})?")) {
            add(Long.parseLong(name), end.isEmpty() ? OPEN : Long.parseLong(end));
        }
        return true;
    }

    private void add(long name, long end) {
        spans.merge(name, end, Math::max);
        if (spans.size() > MAX_SPANS) {
            spans.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .ifPresent(oldest -> spans.remove(oldest.getKey()));
        }
    }

    /** Opens the span of the process with this replica number, for its export. */
    public void open(long replica) {
        add(FIRST_NAME + Math.floorMod(replica, 9 * FIRST_NAME), OPEN);
    }

    /** Returns what a state notes when it has exported or imported a backup with this history. */
    public History endedAt(long takenMillis) {
        History ended = new History();
        spans.forEach((name, end) -> ended.add(name, end == OPEN ? takenMillis : end));
        openSpans(takenMillis).forEach(name -> ended.add(name, takenMillis));
        return ended;
    }

    /** A backup from before release 0.10.0 has no open span, so its time stands in for the name of one. */
    private List<Long> openSpans(long takenMillis) {
        List<Long> open =
                spans.keySet().stream().filter(name -> reaches(name, OPEN)).toList();
        return open.isEmpty() ? List.of(takenMillis) : open;
    }

    /** Returns the entries that the other history needs to include this one. */
    public List<Entry> beyond(History other) {
        return spans.entrySet().stream()
                .filter(span -> !other.reaches(span.getKey(), span.getValue()))
                .map(span -> entry(span.getKey(), span.getValue()))
                .toList();
    }

    /** Returns the spans of a state that are beyond the most that it keeps. */
    public static List<Entry> surplus(NavigableMap<EntryId, Entry> state) {
        List<EntryId> kept = of(state).entries().stream().map(Entry::id).toList();
        return Views.collection(state, StateKind.MAP, ReservedMaps.HISTORY).stream()
                .filter(span -> !span.deleted() && !kept.contains(span.id()))
                .toList();
    }

    /** Returns whether this history includes the state from which a backup was taken. */
    boolean continues(History backup, long takenMillis) {
        return backup.openSpans(takenMillis).stream().allMatch(name -> reaches(name, takenMillis));
    }

    private boolean reaches(long name, long millis) {
        return spans.getOrDefault(name, Long.MIN_VALUE) >= millis;
    }

    List<Entry> entries() {
        return beyond(new History());
    }

    private static Entry entry(long name, long end) {
        EntryId id = new EntryId(StateKind.MAP, ReservedMaps.HISTORY, Bytes.of(Long.toString(name)), 0);
        return Entry.of(id, 0, 0, 0, end == OPEN ? Bytes.EMPTY : Bytes.of(Long.toString(end)));
    }
}
