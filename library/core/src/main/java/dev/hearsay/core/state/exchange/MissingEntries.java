package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Sketch;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Merging;
import dev.hearsay.core.state.merge.RegisterHeads;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the entries that another member lacks, page by page in the order of their ids. A member that has merged all
 * pages has every entry that this node had when the pass was created, or a later version. What has arrived since is left to
 * gossip, or the pass would last as long as a bulk load does.
 *
 * <p>An {@link Exchange} cannot promise that. It finds hashes in one step and fetches them in the next, so it misses an
 * entry that is replaced in between. Here the side that has the entries decodes the difference, and reads them in one step.
 */
public final class MissingEntries {
    /** The most cells that a comparison can use. */
    public static final int MAX_CELLS = StateTable.MAX_CELLS;

    /** A page shares its connection with the renewals of leases, and takes a fifth of a second at 5 Mbit/s. */
    private static final int PAGE_BYTES = 128 << 10;

    /**
     * Entries to merge in one step.
     *
     * @param last the id after which the next page begins; null if no page follows
     */
    public record Page(List<Entry> entries, @Nullable EntryId last) {}

    private final StateTable table;
    private final Merging merging;

    /** The versions that the member may lack: at first a snapshot of the table, which each comparison narrows down. */
    private NavigableMap<EntryId, Entry> owed;

    private boolean compared;

    public MissingEntries(StateTable table, Merging merging) {
        this.table = table;
        this.merging = merging;
        this.owed = table.snapshot();
    }

    /** Describes this node's entries in that many cells, at most {@link #MAX_CELLS}. */
    public List<StateFrame.Cell> cells(int count) {
        return table.sketch(count).cells(count);
    }

    /**
     * Returns the next page for the member whose entries the cells describe, or null if no comparison has succeeded yet.
     *
     * @param after null for the first page
     * @param orAll whether all entries count as missing if the cells are too few
     */
    public @Nullable Page page(List<StateFrame.Cell> cells, @Nullable EntryId after, boolean orAll, Outbox out) {
        Sketch.Difference difference = cells.isEmpty() || cells.size() > MAX_CELLS
                ? null
                : table.sketch(cells.size()).minus(cells);
        if (difference != null) {
            narrow(difference);
        }
        return compared || orAll ? pageOf((after == null ? owed : owed.tailMap(after, false)).keySet(), out) : null;
    }

    /** An entry that this node has replaced since is owed unless the member has the very version of the snapshot. */
    private void narrow(Sketch.Difference difference) {
        Set<Long> theirs = new HashSet<>(difference.there());
        NavigableMap<EntryId, Entry> lacking = new TreeMap<>();
        for (Entry latest : table.findAll(difference.here())) {
            Entry version = owed.get(latest.id());
            if (version != null && !theirs.contains(version.hash())) {
                lacking.put(version.id(), version);
            }
        }
        owed = lacking;
        compared = true;
    }

    /** Returns the first page of the latest versions with these ids, which must be in order. */
    public Page pageOf(Iterable<EntryId> ids, Outbox out) {
        List<Entry> next = new ArrayList<>();
        Iterator<EntryId> rest = ids.iterator();
        for (long bytes = 0; bytes < PAGE_BYTES && rest.hasNext(); ) {
            Entry entry = table.find(rest.next());
            if (entry != null) {
                next.add(entry);
                bytes += entry.bytes();
            }
        }
        RegisterHeads heads = new RegisterHeads(table);
        List<Entry> page = heads.firstChunk(next, PAGE_BYTES);
        EntryId last = page.size() < next.size() || rest.hasNext()
                ? page.get(page.size() - 1).id()
                : null;
        page.removeIf(entry -> !merging.sound(entry, out));
        return new Page(heads.complete(page), last);
    }
}
