package dev.hearsay.bench.partitions;

/** A running member of a system with a partition map. A public constructor takes its number, and joins member 0. */
public interface GridMember {
    /** Every system has this many partitions, each with one backup. */
    int PARTITIONS = 1024;

    /** Returns the name by which {@link #owner} calls this member. */
    String name();

    /** Returns the owner as this member sees it, or an empty text. */
    String owner(int partition);

    /** Returns whether this member plans no further moves. */
    boolean settled();

    /** Stops gracefully. */
    void leave();

    /** Closes its sockets without a goodbye. */
    void crash();
}
