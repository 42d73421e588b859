package dev.hearsay.node.partition;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a copy of a partition's state comes from. Two copies are in conflict unless one {@linkplain #replaces replaces}
 * the other. The older one wins then: a side of a split, or a node that starts alone, has begun without state.
 *
 * <p>Ages travel as durations and grow by monotonic clocks, so no wall clock decides.
 *
 * @param beganNanos when the state began, on this node's monotonic clock
 * @param settled the latest copies of other origins that this one has won against or was merged with
 */
record CopyHistory(CopyLineage lineage, long beganNanos, List<CopyLineage> settled) {
    static final CopyHistory NONE = new CopyHistory(CopyLineage.NONE, 0, List.of());

    /** A losing copy is dropped at its next contact with the owner, so few are ever needed. */
    static final int MAX_SETTLED = 8;

    boolean exists() {
        return !lineage.equals(CopyLineage.NONE);
    }

    /** Returns whether the other copy is an earlier one of this state, or its conflict with this one is settled. */
    boolean replaces(CopyHistory other) {
        CopyLineage theirs = other.lineage;
        return (lineage.origin() == theirs.origin() && lineage.handoffs() > theirs.handoffs())
                || settled.stream()
                        .anyMatch(each -> each.origin() == theirs.origin() && each.handoffs() >= theirs.handoffs());
    }

    /** Returns whether the other copy is this one, or replaced by it. */
    boolean covers(CopyHistory other) {
        return lineage.equals(other.lineage) || replaces(other);
    }

    boolean conflictsWith(CopyHistory other) {
        return !covers(other) && !other.replaces(this);
    }

    /**
     * Returns the history of the copy that replaces this one and its rivals.
     *
     * @param fork lowers the origin. Above 0 if another member may have gone on from one of these copies, too
     */
    CopyHistory next(List<CopyHistory> rivals, int fork) {
        List<CopyHistory> all = Stream.concat(Stream.of(this), rivals.stream()).toList();
        long origin =
                all.stream().mapToLong(each -> each.lineage.origin()).min().orElseThrow() - fork;
        long handoffs =
                all.stream().mapToLong(each -> each.lineage.handoffs()).max().orElseThrow();
        List<CopyLineage> replaced = Stream.concat(
                        all.stream().map(CopyHistory::lineage), all.stream().flatMap(each -> each.settled.stream()))
                .filter(each -> each.origin() != origin)
                .distinct()
                .limit(MAX_SETTLED)
                .toList();
        return new CopyHistory(new CopyLineage(origin, handoffs + 1), beganNanos, replaced);
    }

    CopyHistory withBeginning(long nanos) {
        return new CopyHistory(lineage, nanos, settled);
    }
}
