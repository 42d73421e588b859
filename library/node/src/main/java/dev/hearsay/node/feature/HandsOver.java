package dev.hearsay.node.feature;

/**
 * A feature that takes part in a shutdown, which calls it on the loop. The shutdown itself waits for the application's
 * code, through {@link dev.hearsay.node.callback.RunningWork}.
 */
public interface HandsOver extends Feature {
    /**
     * The time for a stage, in nanoseconds from its beginning.
     *
     * @param lateNanos the time of a step that {@linkplain Step#lateIf may end late}
     * @param publishNanos how long a callback may wait for its publish
     */
    record TimeLeft(long nanos, long lateNanos, long publishNanos) {}

    /** Begins the feature's part of a stage, and returns that part, or {@link Step#DONE}. */
    Step begin(Stage stage, TimeLeft time);

    /** Returns whether the application has services or request handlers here, so that a drain period is of use. */
    default boolean hasCallers() {
        return false;
    }

    /** Returns whether the application holds a lease or claim, which the goodbye would end. */
    default boolean holdsLock() {
        return false;
    }
}
