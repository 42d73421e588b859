package dev.hearsay.node.lease;

/**
 * Names the shared state that one process has had at one moment.
 *
 * @param process tells the processes of a member apart, because a restart may lose the state
 * @param sum of the hashes of all entries
 */
record Mark(int process, long sum) {
    /** An empty state. It is not sent, so members without shared state and those of earlier releases have it too. */
    static final Mark EMPTY = new Mark(0, 0);

    /** The voter is still fetching an earlier holder's writes, and will send its mark afterwards. */
    static final Mark PENDING = new Mark(0, -1);
}
