package dev.hearsay.node.feature;

/**
 * The stages of a shutdown, in their order. Features take part in {@link #DRAIN} and {@link #FINISH_WORK} unless the
 * close is plain, and always in {@link #MOVE_PARTITIONS}, {@link #FINISH_LISTENERS}, {@link #LAST_WRITES} and
 * {@link #CLOSE}.
 */
public enum Stage {
    /** The member stops attracting new work, but still accepts it. */
    DRAIN,
    STOP_SERVERS,
    /** No further work starts. Handlers, listeners and jobs finish, and may still use partitions. */
    FINISH_WORK,
    MOVE_PARTITIONS,
    /** No further messages reach the application. A framework's calls can repeat this stage. */
    FINISH_LISTENERS,
    /** A framework destroys its components, which may still write. */
    AWAIT_FRAMEWORK,
    LAST_WRITES,
    /** Writes are refused, and a successor gets the shared state. */
    HAND_OFF,
    REPORT,
    GOODBYE,
    GONE,
    /** Only {@code close()} gets here. {@link Feature#stop} follows, and may use this stage's time. */
    CLOSE;

    public boolean isBefore(Stage other) {
        return compareTo(other) < 0;
    }
}
