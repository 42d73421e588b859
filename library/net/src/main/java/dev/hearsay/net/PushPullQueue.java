package dev.hearsay.net;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Limits the concurrent push/pulls of one event loop. The others wait in order.
 *
 * <p>A push/pull among a thousand members takes a millisecond or two of the loop, and half a megabyte while it lasts.
 * If a thousand nodes in one process began theirs in the same second, pings would wait behind them until members look
 * dead. A stream that waits too long here runs into the stream timeout.
 *
 * <p>Belongs to its loop.
 */
final class PushPullQueue {
    /** How many push/pulls the nodes of one loop may have begun at once. A guess. */
    static final int AT_ONCE = 16;

    private final Queue<BooleanSupplier> waiting = new ArrayDeque<>();
    private int underWay;

    /**
     * Begins a push/pull at once, or when its turn comes.
     *
     * @param begin returns false if it is no longer wanted; otherwise {@link #done} follows later
     */
    void add(BooleanSupplier begin) {
        waiting.add(begin);
        beginNext();
    }

    /** Makes room, because a push/pull has ended. */
    void done() {
        underWay--;
        beginNext();
    }

    private void beginNext() {
        while (underWay < AT_ONCE && !waiting.isEmpty()) {
            // Counted before it begins: it may be done at once.
            underWay++;
            if (!waiting.remove().getAsBoolean()) {
                underWay--;
            }
        }
    }
}
