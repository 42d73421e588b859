package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.NodeLoop;

/**
 * Applies the time that a shutdown allows for publishes, because a callback that waits for its publish holds up the
 * handoff. On the loop.
 *
 * <p>Any number of callbacks may wait in turn, so no fixed timeout is short enough. Each wait in vain therefore leaves
 * a quarter as much time to the next, and all together take at most a third longer than the first.
 */
final class PublishLimit {
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final NodeLoop loop;
    private final Runnable onChange;
    private long nanos = UNLIMITED;
    private long since;

    PublishLimit(NodeLoop loop, Runnable onChange) {
        this.loop = loop;
        this.onChange = onChange;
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

    void allow(long next) {
        nanos = next;
        since = loop.nanoTime();
        onChange.run();
    }
}
