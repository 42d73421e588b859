package dev.hearsay.experiment.workload;

import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One write or deletion of the shared-data workload. Times are true virtual milliseconds. */
final class DataOperation {
    final DataCell cell;

    /** Its place among the operations on its cell, from 0. A write's value contains it. */
    final int number;

    final boolean deletes;

    /** When the node applies it. */
    long at;

    /** Its time to live; 0 for none. */
    final long ttl;

    /** The writes that its process read in the cell just before. */
    final Set<DataOperation> observed;

    /** The writes that its process read in the cell while the call waited for the node's turn. */
    final Set<DataOperation> readWhileQueued = new HashSet<>();

    /** The process in whose queue it waits; null once the node has applied it. */
    @Nullable Instance queuedAt;

    /** The numbers of the operations that its process's copy had ever held in the cell, and of their own pasts. */
    final BitSet past = new BitSet();

    boolean acknowledged;

    DataOperation(DataCell cell, boolean deletes, long at, long ttl, Set<DataOperation> observed) {
        this.cell = cell;
        this.number = cell.history.size();
        this.deletes = deletes;
        this.at = at;
        this.ttl = ttl;
        this.observed = observed;
    }

    boolean expiredBy(long time) {
        return ttl > 0 && at + ttl <= time;
    }

    @Override
    public String toString() {
        return (deletes ? "deletion #" : "write #") + number + " at " + at / 1e3 + " s"
                + (ttl == 0 ? "" : " for " + ttl / 1e3 + " s") + (acknowledged ? "" : ", not acknowledged")
                + ", after reading "
                + observed.stream().map(each -> "#" + each.number).toList();
    }
}
