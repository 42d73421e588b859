package dev.hearsay.node.state.view;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.table.SortedView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The node's entries and the sizes of their collections, as an immutable version that any thread may read. */
public final class PublishedEntries {
    /** Hears of the changes of sets as they are published. */
    public interface SetFollower {
        /**
         * Runs on the loop, which holds the lock of the {@link PublishedEntries}.
         *
         * @param added the element, or null if one was removed
         * @param size the set's elements after the turn, with those that have just expired
         */
        void onChanged(String set, @Nullable Bytes added, int size);
    }

    /** On the loop: with the changes of this turn. */
    private CollectionSizes sizes = CollectionSizes.NONE;

    /** On the loop: the changes of sets in this turn. */
    private List<Event.StateChanged> ofSets = new ArrayList<>();

    /** Guarded by this. */
    private final Set<SetFollower> followers = new LinkedHashSet<>();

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
        if (idOf(change).kind() == StateKind.SET) {
            ofSets.add(change);
        }
    }

    private static EntryId idOf(Event.StateChanged change) {
        return requireNonNullElse(change.after(), change.before()).id();
    }

    /** Tells the follower of all later changes, and returns the size that it would last have been told for this set. */
    public synchronized int follow(SetFollower follower, String set) {
        followers.add(follower);
        return published.sizes.stored(StateKind.SET, set);
    }

    /**
     * On the loop: lets others see what has changed.
     *
     * @param snapshot the entries after all changes that were applied
     */
    public synchronized void publish(SortedView<Entry> snapshot) {
        published = new Version(snapshot, snapshot.undeleted(), sizes);
        for (SetFollower follower : followers) {
            for (Event.StateChanged change : ofSets) {
                EntryId id = idOf(change);
                Entry after = change.after();
                Bytes added = after == null || after.deleted() ? null : id.key();
                follower.onChanged(id.collection(), added, sizes.stored(StateKind.SET, id.collection()));
            }
        }
        if (!ofSets.isEmpty()) {
            ofSets = new ArrayList<>();
        }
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
