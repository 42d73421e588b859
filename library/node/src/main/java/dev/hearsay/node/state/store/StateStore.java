package dev.hearsay.node.state.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps a node's shared state across restarts. A driver supplies it. On the loop, unless said otherwise. */
public interface StateStore {
    /** Returns the stored entries, once, so that they do not stay in memory twice. */
    List<Entry> takeEntries();

    /** Returns the stored numbers of a {@link StoredOrigin}; none if no process has used the store. */
    Set<Long> writtenBy();

    /** Returns the stamp up to which another member had everything; 0 if that is not known. */
    long synced();

    /** Returns the stored mark, the greatest height that was ever dropped; 0 if the store has none. */
    long mark();

    /** Stores the numbers of a {@link StoredOrigin}, at the start and after each change, no later than the changes that follow. */
    void begin(Set<Long> numbers);

    /**
     * Checks that the store can take an own write.
     *
     * @throws IllegalStateException if it cannot
     */
    void admit();

    /** Stores the mark, no later than the changes that follow. */
    void mark(long height);

    /** Stores a change. The entry is null if it was dropped. */
    void changed(EntryId id, @Nullable Entry after);

    /** Records that another member has everything up to that stamp. */
    void synced(long stamp);

    /** Calls back when all changes so far are stored: with null, or with the failure. */
    void whenKept(Consumer<@Nullable IOException> done);

    /** Like {@link #whenKept}, for the {@linkplain #isDeletion deletions} so far, which a full disk may still take. */
    default void whenDeleted(Consumer<@Nullable IOException> done) {
        whenKept(done);
    }

    /** Returns whether an entry is a tombstone that may be stored alone. That of a register may need the value that replaces it. */
    static boolean isDeletion(Entry entry) {
        return entry.deleted() && entry.id().kind() != StateKind.REGISTER;
    }

    /** Stores the remaining changes, and closes. */
    CompletableFuture<Void> close();

    /** Returns the store's figures by name; any thread. */
    Map<String, Long> figures();
}
