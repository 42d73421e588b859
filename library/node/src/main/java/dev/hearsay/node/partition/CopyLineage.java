package dev.hearsay.node.partition;

/**
 * Names one copy of a partition's state.
 *
 * @param origin stays the same from holder to holder. It is close to the time of day, in milliseconds, at which a member
 *     acquired the partition without state
 * @param handoffs how often the partition has been acquired since
 */
record CopyLineage(long origin, long handoffs) {
    /** Stands for no state, and loses against any. */
    static final CopyLineage NONE = new CopyLineage(Long.MAX_VALUE, 0);

    /** Orders copies by age of origin, and then by handoffs. A copy beats all that it has replaced. */
    boolean beats(CopyLineage other) {
        return origin != other.origin ? origin < other.origin : handoffs > other.handoffs;
    }
}
