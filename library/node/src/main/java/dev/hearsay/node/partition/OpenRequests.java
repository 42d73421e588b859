package dev.hearsay.node.partition;

import java.util.HashMap;
import java.util.Map;

/**
 * Bounds a node's unfinished requests to the keys of each owner. They are counted on the caller's thread, because a loop
 * that had to refuse a flood would have no time left for a shutdown. Thread-safe.
 */
final class OpenRequests {
    /** A sixteenth of {@code maxRequestsInFlight} stays free for the requests that move partitions. A guess. */
    private static final int RESERVE_DIVISOR = 16;

    private final int maxPerOwner;
    private final Map<String, Integer> counts = new HashMap<>();

    OpenRequests(int maxRequestsInFlight) {
        this.maxPerOwner = maxRequestsInFlight - maxRequestsInFlight / RESERVE_DIVISOR;
    }

    /** Counts a request until {@link #remove}, or returns false if there is no room for it. */
    synchronized boolean add(String owner) {
        int count = counts.getOrDefault(owner, 0);
        if (count < maxPerOwner) {
            counts.put(owner, count + 1);
        }
        return count < maxPerOwner;
    }

    synchronized void remove(String owner) {
        counts.computeIfPresent(owner, (name, count) -> count == 1 ? null : count - 1);
    }
}
