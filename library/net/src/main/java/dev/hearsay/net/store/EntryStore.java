package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores entries. Used by one thread at a time. */
interface EntryStore {
    /**
     * The content of a store.
     *
     * @param entries the intact ones
     * @param marks what is stored beside them
     * @param damaged how many places of the file are unreadable or altered
     */
    record Kept(List<Entry> entries, Marks marks, long damaged) {
        /** Returns a copy with further entries. Of two with one id, the later stays. */
        Kept with(List<Entry> others) {
            Map<EntryId, Entry> last = new LinkedHashMap<>();
            for (List<Entry> some : List.of(entries, others)) {
                some.forEach(entry -> last.merge(entry.id(), entry, (a, b) -> b.supersedes(a) ? b : a));
            }
            return new Kept(List.copyOf(last.values()), marks, damaged);
        }

        /** Returns a copy without the entries. */
        Kept withoutEntries() {
            return new Kept(List.of(), marks, damaged);
        }
    }

    /**
     * What is stored beside the entries.
     *
     * @param replicas the processes of this node whose writes may exist nowhere else
     * @param synced the stamp up to which another member had everything; 0 if that is not known
     * @param dropped the greatest height among the entries that were dropped; 0 if that is not known
     */
    record Marks(Set<Long> replicas, long synced, long dropped) {
        static final Marks NONE = new Marks(Set.of(), 0, 0);
    }

    /**
     * Writes all changes or none. When this returns, they survive the end of the process.
     *
     * @param changes by id; empty for an entry to drop
     * @throws IOException if no change is sure to survive. The next call tries again
     */
    void write(Map<EntryId, Optional<Entry>> changes, Marks marks) throws IOException;

    /**
     * Does a short slice of compaction, if any is due. Called after each write and each tidying.
     *
     * @return whether to call again at once
     */
    boolean compact();

    /**
     * Syncs the file, takes the room for a compaction, and lets a failed one resume. Called every few seconds.
     *
     * @return whether to call again later, even without a write
     */
    boolean tidy();

    /** Returns how many more free bytes the disk needs for the entries to grow by a quarter, or 0. */
    default long missingBytes() {
        return 0;
    }

    /** Returns whether the file has a version of an entry. Any thread. */
    boolean contains(EntryId id);

    /** Returns the file's length in bytes. */
    long bytes();

    /** Closes the store. */
    void close();
}
