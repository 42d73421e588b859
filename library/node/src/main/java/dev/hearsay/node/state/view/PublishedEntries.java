package dev.hearsay.node.state.view;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.table.SortedView;
import java.util.Collections;
import java.util.NavigableMap;

/** The node's entries and the sizes of their collections, as an immutable version that any thread may read. */
public final class PublishedEntries {
    /** On the loop: with the changes of this turn. */
    private CollectionSizes sizes = CollectionSizes.NONE;

    private record Version(
            NavigableMap<EntryId, Entry> entries, NavigableMap<EntryId, Entry> undeleted, CollectionSizes sizes) {}

    private volatile Version published =
            new Version(Collections.emptyNavigableMap(), Collections.emptyNavigableMap(), sizes);

    /**
     * On the loop: applies a change.
     *
     * @param entries as they are after the change
     */
    public void apply(Event.StateChanged change, NavigableMap<EntryId, Entry> entries) {
        sizes = sizes.after(change, entries);
    }

    /**
     * On the loop: lets others see what has changed.
     *
     * @param snapshot the entries after all changes that were applied
     */
    public void publish(SortedView<Entry> snapshot) {
        published = new Version(snapshot, snapshot.undeleted(), sizes);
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
