package dev.hearsay.node.state.view;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.table.SortedView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** The node's entries and the sizes of their collections, as an immutable version that any thread may read. */
public final class PublishedEntries {
    /** A reader that misses more additions than this has to look at its whole set again. */
    private static final int ADDITIONS_KEPT = 4096;

    /** On the loop: with the changes of this turn. */
    private CollectionSizes sizes = CollectionSizes.NONE;

    /** The ids of the latest additions to sets. Guarded by itself, like their count, which only the loop writes. */
    private final Deque<EntryId> added = new ArrayDeque<>();

    private long additions;

    /** Whether any reader has asked for additions. Until then, none is kept. */
    private boolean followed;

    private record Version(
            NavigableMap<EntryId, Entry> entries,
            NavigableMap<EntryId, Entry> undeleted,
            CollectionSizes sizes,
            long additions) {}

    private volatile Version published =
            new Version(Collections.emptyNavigableMap(), Collections.emptyNavigableMap(), sizes, 0);

    /**
     * On the loop: applies a change.
     *
     * @param entries as they are after the change
     */
    public void apply(Event.StateChanged change, NavigableMap<EntryId, Entry> entries) {
        sizes = sizes.after(change, entries);
        Entry after = change.after();
        if (after != null && after.id().kind() == StateKind.SET && !after.deleted()) {
            synchronized (added) {
                additions++;
                added.add(after.id());
                // Looking at all keys again costs no more than following as many additions.
                while (added.size() > (followed ? Math.min(ADDITIONS_KEPT, sizes.keys()) : 0)) {
                    added.remove();
                }
            }
        }
    }

    /** Returns how many additions to sets were ever published. A later {@link #view} includes them all. */
    public long additions() {
        return published.additions;
    }

    /** Returns the additions to sets after the first so many, the latest first; null if some are forgotten, or for -1. */
    public @Nullable List<EntryId> addedAfter(long known) {
        synchronized (added) {
            followed = true;
            if (known < 0 || additions - known > added.size()) {
                return null;
            }
            List<EntryId> ids = new ArrayList<>();
            for (Iterator<EntryId> latest = added.descendingIterator(); ids.size() < additions - known; ) {
                ids.add(latest.next());
            }
            return ids;
        }
    }

    /**
     * On the loop: lets others see what has changed.
     *
     * @param snapshot the entries after all changes that were applied
     */
    public void publish(SortedView<Entry> snapshot) {
        published = new Version(snapshot, snapshot.undeleted(), sizes, additions);
    }

    /** Returns all entries, as of the end of the last turn. */
    public NavigableMap<EntryId, Entry> published() {
        return published.entries;
    }

    /** Returns the values of the published entries at the first time, and of facts at the second. */
    public EntriesView view(long wallMillis, long factMillis) {
        Version version = published;
        return new EntriesView(version.undeleted, version.sizes, wallMillis, factMillis);
    }
}
