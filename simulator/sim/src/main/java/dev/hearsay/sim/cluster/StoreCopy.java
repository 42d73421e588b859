package dev.hearsay.sim.cluster;

import dev.hearsay.core.state.Entry;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** An immutable copy of a machine's state store, as a backup of its file is. See {@link SimulatedClusters#copyStore}. */
public final class StoreCopy {
    /** The store of a new machine. */
    public static final StoreCopy EMPTY = new StoreCopy(List.of(), Collections.emptySet(), 0, 0);

    final List<Entry> entries;
    final Set<Long> writers;
    final long synced;
    final long mark;

    StoreCopy(List<Entry> entries, Set<Long> writers, long synced, long mark) {
        this.entries = entries;
        this.writers = writers;
        this.synced = synced;
        this.mark = mark;
    }
}
