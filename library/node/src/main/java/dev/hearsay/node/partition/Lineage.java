package dev.hearsay.node.partition;

/**
 * Orders the states of one partition. The state that began first wins, so a node that starts alone cannot replace the
 * cluster's state with an empty one. Among its copies, the latest wins.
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
