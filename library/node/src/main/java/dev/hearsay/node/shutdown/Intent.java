package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Stage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** How the application wants the member to stop, which may change during a shutdown. Times are nanoseconds. */
final class Intent {
    static final long UNSET = Long.MAX_VALUE;

    // Any thread sets these. A timeout or budget of zero is none.
    final List<Runnable> beforeLeave = new CopyOnWriteArrayList<>();
    volatile long timeout;
    volatile long budget;
    volatile long drain = UNSET;

    /** Within how many seconds a member that closes will be back; 0 if it leaves. */
    volatile int restartSeconds;

    // The calls that begin a shutdown set these, on the loop.
    long workTimeout = UNSET;
    boolean restarts;

    /** Whether the goodbye has been said, or none is wanted. */
    boolean goodbyeIsOver;

    /** The last stage that a caller has asked for. Beyond that stage, steps wait for a framework until their deadline. */
    Stage requested = Stage.DRAIN;

    boolean isRequested(Stage stage) {
        return !requested.isBefore(stage);
    }
}
