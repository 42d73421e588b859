package dev.hearsay.node.state;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.core.state.merge.DeltaMutator;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The writes that clear a collection, in slices. They delete the versions that it has when the first slice is taken. */
final class Deletions implements Iterator<List<Write>> {
    /** The tombstones of a slice take about as much of the backlog as a slice of puts. */
    private static final int SLICE_BYTES = 64 << 10;

    private final NodeSharedState state;
    private final int kind;
    private final String name;
    private @Nullable Iterator<Entry> rest;

    Deletions(NodeSharedState state, int kind, String name) {
        DeltaMutator.checkName(kind, name);
        this.state = state;
        this.kind = kind;
        this.name = name;
    }

    @Override
    public boolean hasNext() {
        return rest == null || rest.hasNext();
    }

    @Override
    public List<Write> next() {
        if (rest == null) {
            if (!state.config().enabled()) {
                throw new IllegalStateException("this member takes no part in shared state");
            }
            rest = Views.collection(state.published(), kind, name).iterator();
        }
        List<Write> slice = new ArrayList<>();
        long room = Math.min(SLICE_BYTES, state.config().maxBacklogBytes() / 4);
        while (room >= 0 && rest.hasNext()) {
            Entry version = rest.next();
            slice.add(new Write.Delete(version));
            room -= version.bytes() - version.value().length();
        }
        return slice;
    }
}
