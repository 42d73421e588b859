package dev.hearsay.node.feature;

/**
 * The stages of a shutdown, which begin once each, in this order. Features take part in {@link #DRAIN},
 * {@link #FINISH_WORK}, {@link #MOVE_PARTITIONS}, {@link #FINISH_LISTENERS}, {@link #LAST_WRITES}, {@link #LATE_MOVE} and
 * {@link #CLOSE}.
 */
public enum Stage {
    /** The member stops attracting new work, but still accepts it. */
    DRAIN,
    STOP_SERVERS,
    /** No further work starts. Handlers, listeners and jobs finish, and may still use partitions. */
    FINISH_WORK,
    MOVE_PARTITIONS,
    /** No further messages reach the application. */
    FINISH_LISTENERS,
    /**
     * A framework destroys its components, which may still write. Features take part at each of its calls, which may be none or
     * several: they do for new work what they have done in {@link #FINISH_LISTENERS}.
     */
    AWAIT_FRAMEWORK,
    LAST_WRITES,
    /** Writes are refused, and a successor gets the shared state. */
    HAND_OFF,
    /** Partitions that nobody could take move after all, if a successor has turned up since. */
    LATE_MOVE,
    REPORT,
    GOODBYE,
    GONE,
    /** Only {@code close()} gets here. {@link Feature#stop} follows, and may use this stage's time. */
    CLOSE;

    public boolean isBefore(Stage other) {
        return compareTo(other) < 0;
    }
}
