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
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lists the entries that another member lacks, page by page in the order of their ids. A member that has merged all pages
 * has every entry that this node had at the first page, or a later version.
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

    public MissingEntries(StateTable table, Merging merging) {
        this.table = table;
        this.merging = merging;
    }

    /** Describes this node's entries in that many cells, at most {@link #MAX_CELLS}. */
    public List<StateFrame.Cell> cells(int count) {
        return table.sketch(count).cells(count);
    }

    /**
     * Returns the next page for the member whose entries the cells describe, or null if the cells are too few.
     *
     * @param after null for the first page
     * @param orAll whether all entries count as missing if the cells are too few
     */
    public @Nullable Page page(List<StateFrame.Cell> cells, @Nullable EntryId after, boolean orAll, Outbox out) {
        Sketch.Difference difference = cells.isEmpty() || cells.size() > MAX_CELLS
                ? null
                : table.sketch(cells.size()).minus(cells);
        if (difference != null) {
            List<Entry> missing = new ArrayList<>(table.findAll(difference.here()));
            missing.removeIf(entry -> after != null && entry.id().compareTo(after) <= 0);
            missing.sort(Comparator.comparing(Entry::id));
            return firstPage(missing, out);
        }
        return orAll
                ? firstPage((after == null ? table.entries() : table.entries().tailMap(after, false)).values(), out)
                : null;
    }

    /** Returns the first page of the entries with these ids, which must be in order. */
    public Page pageOf(Collection<EntryId> ids, Outbox out) {
        return firstPage(ids.stream().map(table::find).filter(Objects::nonNull).toList(), out);
    }

    private Page firstPage(Collection<Entry> missing, Outbox out) {
        RegisterHeads heads = new RegisterHeads(table);
        List<Entry> page = heads.firstChunk(missing, PAGE_BYTES);
        EntryId last =
                hasMoreThan(missing, page.size()) ? page.get(page.size() - 1).id() : null;
        page.removeIf(entry -> !merging.sound(entry, out));
        return new Page(heads.complete(page), last);
    }

    /** The size of a view of the table would take a walk over all its entries. */
    private static boolean hasMoreThan(Collection<Entry> entries, int count) {
        var rest = entries.iterator();
        for (int i = 0; i < count; i++) {
            rest.next();
        }
        return rest.hasNext();
    }
}
