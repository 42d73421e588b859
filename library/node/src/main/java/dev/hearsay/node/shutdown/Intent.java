package dev.hearsay.node.shutdown;

import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.shutdown.Plan.Span;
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
    volatile boolean drainsByDefault;

    // The calls that begin a shutdown set these, on the loop.
    long workTimeout = UNSET;
    Span leaveOnClose = Span.UNLIMITED;
    boolean byFramework;
    boolean restarts;
    boolean saidGoodbye;

    /** Whether a plain close skips the drain, the wait for callbacks and the goodbye. */
    boolean plain;

    /** The last stage that a caller has asked for. Beyond that stage, steps wait for a framework until their deadline. */
    Stage requested = Stage.DRAIN;

    boolean isRequested(Stage stage) {
        return !requested.isBefore(stage);
    }
}
