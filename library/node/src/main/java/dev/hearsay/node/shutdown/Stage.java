package dev.hearsay.node.shutdown;

/** The names of the {@link Steps} in their order, each with its deadline in seconds for a shutdown of 25 s. */
enum Stage {
    DRAIN(0),
    /** The deadline is a request's default timeout. */
    STOP_SERVERS(10),
    FINISH_WORK(10),
    /** The deadline is the partitions' default {@code leaveTimeout}. */
    MOVE_PARTITIONS(20),
    FINISH_LISTENERS(21),
    AWAIT_FRAMEWORK(22),
    LAST_WRITES(22),
    HAND_OFF(24),
    REPORT(24),
    GOODBYE(25),
    GONE(25);

    /** Reserved for the leave message, or a quarter of the time if that is less. On a LAN the leave message takes 0.3 s. */
    static final long GOODBYE_NANOS = 1_000_000_000;

    private final int seconds;

    Stage(int seconds) {
        this.seconds = seconds;
    }

    /** Scales the deadline to a shutdown of that length. The last tenth of the goodbye is for closing ports and files. */
    long deadline(long nanos) {
        long goodbye = Math.min(nanos / 4, GOODBYE_NANOS);
        return isBefore(GOODBYE) ? (nanos - goodbye) / HAND_OFF.seconds * seconds : nanos - goodbye / 10;
    }

    boolean isBefore(Stage other) {
        return compareTo(other) < 0;
    }
}
