package dev.hearsay.lab.spread;

/** Hears what happens while time passes in a {@link SpreadRun}. It may read the run, but not change it. Times are virtual nanoseconds, whole
 * numbers. */
public interface SpreadListener {
    /** The source of the entry for the node that wrote it. */
    int NOBODY = -1;

    /** The arrival time of a lost packet. */
    double LOST = -1;

    /** Takes no notice. */
    SpreadListener NONE = new SpreadListener() {};

    /** Whether a node has the entry, and spreads it. */
    enum Standing {
        /** It has not got it. */
        HAS_NOT,
        /** It has it, and tells others. */
        TELLS,
        /** It has it, and waits until somebody asks. */
        QUIET
    }

    /** The state of a node's process. */
    enum ProcessState {
        /** It runs. */
        UP,
        /** It is paused, and its inputs wait. */
        PAUSED,
        /** It has ended, and lost its state. */
        DOWN
    }

    /**
     * A node has sent a packet.
     *
     * @param arrives when it will reach the other machine, whether or not a process runs there then; {@link #LOST}
     * @param entry whether it carries the entry, and not only talk about it
     */
    default void onPacket(int from, int to, double now, double arrives, boolean entry) {}

    /** A node has sent a message over a stream. By default it is reported as a packet. */
    default void onStream(int from, int to, double now, double arrives, boolean entry) {
        onPacket(from, to, now, arrives, entry);
    }

    /**
     * A node's {@link Standing} has changed.
     *
     * @param source who gave it the entry, if it has got it now; otherwise {@link #NOBODY}
     */
    default void onEntry(int node, double now, Standing standing, int source) {}

    /** The process of a node has changed. */
    default void onProcess(int node, double now, ProcessState state) {}
}
