package dev.hearsay.api.node.state;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SortedView;
import java.util.NavigableMap;
import org.pcollections.TreePMap;

/**
 * The node's entries once more, as an immutable map that any thread may read. Each version shares nearly all of its memory with the one
 * before, so a snapshot costs nothing. A sorted tree has the slot of each id in an array. Most changes replace an entry, and touch only the
 * array.
 */
public final class PublishedEntries {
    /** On the loop, like the next: with the changes of this turn. */
    private TreePMap<EntryId, Integer> sorted = TreePMap.empty();

    private final PersistentArray<Entry> entries = new PersistentArray<>();

    private NavigableMap<EntryId, Entry> current = view(entries);

    /** What others see. */
    private volatile NavigableMap<EntryId, Entry> published = view(entries.snapshot());

    /** On the loop: something has changed. */
    public void apply(Event.StateChanged change) {
        Entry before = change.before();
        Entry after = change.after();
        if (before == null && after != null) {
            sorted = sorted.plus(after.id(), change.slot());
            current = view(entries);
        } else if (before != null && after == null) {
            sorted = sorted.minus(before.id());
            current = view(entries);
        }
        entries.set(change.slot(), after);
    }

    /** On the loop: all entries, this turn's changes included. Valid until the next change. */
    public NavigableMap<EntryId, Entry> current() {
        return current;
    }

    private NavigableMap<EntryId, Entry> view(PersistentArray<Entry> version) {
        return new SortedView<>(sorted, slot -> requireNonNull(version.get(slot)));
    }

    /** On the loop: lets others see what has changed. */
    public void publish() {
        published = view(entries.snapshot());
    }

    /** All entries, as of the end of the last turn. */
    public NavigableMap<EntryId, Entry> published() {
        return published;
    }
}
