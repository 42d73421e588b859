package dev.hearsay.node.feature;

/** A feature that holds something which other members must take over before this node goes, such as partitions. */
public interface HandsOver extends Feature {
    /** On the loop: hands everything over within the time, and then runs the action, after which the node says goodbye. */
    void leave(long atMostNanos, Runnable then);

    /** On the loop: runs the action when all that the application has closed by itself is handed over. */
    void afterClosing(Runnable then);

    /** Returns how long {@link #afterClosing} may still take, in nanoseconds. Any thread. */
    long closingNanos();

    /** Returns whether a handover is under way. A closing node takes calls until it has ended. Any thread. */
    boolean handingOver();
}
