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
     * @param damaged how many records are unreadable or altered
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
     * Reads everything.
     *
     * @throws RuntimeException if it is damaged beyond use
     */
    Kept read();

    /**
     * Writes all changes or none. When this returns, they survive the end of the process.
     *
     * @param changes by id; empty for an entry to drop
     * @throws IOException if nothing was written, or only what {@link PartlyKept} names. The next call tries again
     */
    void write(Map<EntryId, Optional<Entry>> changes, Marks marks) throws IOException;

    /**
     * Syncs the file, and does a short step of shrinking it. Called between writes.
     *
     * @return whether there is more to do
     */
    boolean tidy();

    /** Returns the file's length in bytes. */
    long bytes();

    /** Closes the store. */
    void close();
}
