package dev.hearsay.net;

import java.util.ArrayDeque;
import java.util.Queue;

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

    private final Queue<PushPull> waiting = new ArrayDeque<>();
    private int underWay;

    /** A push/pull that waits for its turn. */
    @FunctionalInterface
    interface PushPull {
        /** Begins it, and {@link PushPullQueue#done} follows later. Returns false instead if it is no longer wanted. */
        boolean begin();
    }

    /** Begins a push/pull at once, or when its turn comes. */
    void add(PushPull next) {
        waiting.add(next);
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
            if (!waiting.remove().begin()) {
                underWay--;
            }
        }
    }
}
