package dev.hearsay.node.partition;

/**
 * Orders the states of one partition. The state that began first wins, so a node that starts alone cannot replace the
 * cluster's state with an empty one. Among its copies, the latest wins.
 *
 * <p>This decides which state survives a split. A has held a partition since 9:00, and B, cut off, began it anew at 9:05.
 * When they meet, A's lineage {@linkplain #beats beats} B's, and B's state is dropped. An owner that does not work on the
 * partition yet takes the state that {@code Round.best} chooses. One that does gives way in {@code Handover.onInventory}.
 *
 * @param beganMillis the time of day at which a member acquired the partition without state
 * @param handovers how often it has been acquired since
 */
record Lineage(long beganMillis, long handovers) {
    /** Stands for no state, and loses against any. */
    static final Lineage NONE = new Lineage(Long.MAX_VALUE, 0);

    Lineage next() {
        return new Lineage(beganMillis, handovers + 1);
    }

    boolean beats(Lineage other) {
        return beganMillis != other.beganMillis ? beganMillis < other.beganMillis : handovers > other.handovers;
    }
}
