package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.NodeLoop;

/**
 * Shortens the timeout of publishes during a shutdown, where a callback that waits for its publish holds up the handoff.
 * On the loop.
 *
 * <p>Any number of callbacks may wait in turn, so no fixed timeout is short enough. Each wait in vain therefore leaves
 * a quarter as much time to the next, and all together take at most a third longer than the first.
 */
final class ShutdownPatience {
    private static final long UNLIMITED = Long.MAX_VALUE;

    /** A quarter of the partitions' default {@code leaveTimeout}, which applies however long the shutdown may take. */
    private static final long MAX_HANDOVER_NANOS = 5_000_000_000L;

    /** Lets a healthy subscriber confirm, even if the shutdown is late. A guess. */
    private static final long MIN_FIRST_NANOS = 250_000_000;

    private final NodeLoop loop;
    private final Runnable onChange;
    private long nanos = UNLIMITED;
    private long since;
    private boolean handingOver;
    private long handoverDeadline;

    ShutdownPatience(NodeLoop loop, Runnable onChange) {
        this.loop = loop;
        this.onChange = onChange;
    }

    void onHandoverBegun(long budgetNanos) {
        handingOver = true;
        handoverDeadline = loop.nanoTime() + budgetNanos;
        allow(Math.max(MIN_FIRST_NANOS, Math.min(MAX_HANDOVER_NANOS, budgetNanos / 4)));
    }

    /** The time that the handover has left over serves the last messages. */
    void onHandoverEnded() {
        if (handingOver) {
            handingOver = false;
            allow(Math.max(MIN_FIRST_NANOS, (handoverDeadline - loop.nanoTime()) / 2));
        }
    }

    /** Takes the start and the ordinary timeout of a publish that has failed. */
    void onTimeout(long began, long timeoutNanos) {
        if (nanos != UNLIMITED && nanos > 0 && waited(began) >= Math.min(nanos, timeoutNanos)) {
            allow(nanos / 4);
        }
    }

    /** Returns how much longer a publish with that start may wait. */
    long nanosLeft(long began) {
        return nanos == UNLIMITED ? UNLIMITED : nanos - waited(began);
    }

    private long waited(long began) {
        long now = loop.nanoTime();
        return Math.min(now - began, now - since);
    }

    private void allow(long next) {
        nanos = next;
        since = loop.nanoTime();
        onChange.run();
    }
}
