package dev.hearsay.node.partition;

/**
 * Names one copy of a partition's state.
 *
 * @param origin stays the same from holder to holder. It is close to the time of day, in milliseconds, at which a member
 *     acquired the partition without state
 * @param handovers how often the partition has been acquired since
 */
record Lineage(long origin, long handovers) {
    /** Stands for no state, and loses against any. */
    static final Lineage NONE = new Lineage(Long.MAX_VALUE, 0);

    /** Orders copies by age of origin, and then by handovers. A copy beats all that it has replaced. */
    boolean beats(Lineage other) {
        return origin != other.origin ? origin < other.origin : handovers > other.handovers;
    }
}
