package dev.hearsay.node.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SortedView;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.function.IntFunction;
import org.pcollections.TreePMap;

/**
 * The node's entries as an immutable map that any thread may read. A sorted tree has the slot of each id, and the node's own table has the
 * entry of each slot. Each version of both shares nearly all of its memory with the one before, so a snapshot costs nothing. Most changes
 * replace an entry, and leave the tree as it is.
 */
public final class PublishedEntries {
    /** On the loop: with the changes of this turn. */
    private TreePMap<EntryId, Integer> sorted = TreePMap.empty();

    private CollectionSizes sizes = CollectionSizes.NONE;

    private record Version(NavigableMap<EntryId, Entry> entries, CollectionSizes sizes) {}

    private volatile Version published = new Version(Collections.emptyNavigableMap(), sizes);

    /**
     * On the loop: applies a change.
     *
     * @param entries as they are after the change
     */
    public void apply(Event.StateChanged change, NavigableMap<EntryId, Entry> entries) {
        sizes = sizes.after(change, entries);
        Entry before = change.before();
        Entry after = change.after();
        if (before == null && after != null) {
            sorted = sorted.plus(after.id(), change.slot());
        } else if (before != null && after == null) {
            sorted = sorted.minus(before.id());
        }
    }

    /**
     * On the loop: lets others see what has changed.
     *
     * @param slots the entries after all changes that were applied
     */
    public void publish(IntFunction<Entry> slots) {
        published = new Version(new SortedView<>(sorted, slots::apply), sizes);
    }

    /** Returns all entries, as of the end of the last turn. */
    public NavigableMap<EntryId, Entry> published() {
        return published.entries;
    }

    /** Returns the values of the published entries at that time. */
    public EntriesView view(long wallMillis) {
        Version version = published;
        return new EntriesView(version.entries, version.sizes, wallMillis);
    }
}
