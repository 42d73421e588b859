package dev.hearsay.net;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Lets few push/pulls of one event loop be under way at a time, first come first served.
 *
 * <p>A push/pull among a thousand members takes a millisecond or two of the loop and half a megabyte while it lasts. A
 * thousand nodes in a process that begin theirs in the same second would all be slow, all at once, and pings would wait
 * behind them until members look dead. One behind the other, each is done soon after its turn comes. A stream that waits
 * too long for its turn runs into the stream timeout, like any other.
 *
 * <p>Used on its loop only.
 */
final class PushPullQueue {
    /** How many push/pulls that nodes of this loop began are under way at once. */
    static final int AT_ONCE = 16;

    private final Queue<PushPull> waiting = new ArrayDeque<>();
    private int underWay;

    /** What waits for its turn. */
    @FunctionalInterface
    interface PushPull {
        /** The turn has come. False if it is not wanted any more; otherwise {@link PushPullQueue#done} follows later. */
        boolean begin();
    }

    /** Has it begin now, or when its turn comes. */
    void add(PushPull next) {
        waiting.add(next);
        beginNext();
    }

    /** One that has begun is done. */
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
