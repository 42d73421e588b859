package dev.hearsay.gossipsub.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Things that wait in line with one timeout. It starts again whenever the first in line is served, so a long line that
 * moves loses nobody. They expire in the order of their arrival, so one timer serves them all. Belongs to the loop.
 *
 * @param <T> what waits
 */
final class Deadlines<T> {
    private final Host host;
    private final long timeoutNanos;
    private final long longestNanos;
    private final Consumer<T> expired;
    private final Map<T, Long> waiting = new LinkedHashMap<>();
    private long movedAt;
    private boolean armed;

    /**
     * Makes an empty line.
     *
     * @param longestNanos after this time an item expires even though the line moves
     * @param expired is called for each item that is still there at its deadline, and must remove it
     */
    Deadlines(Host host, long timeoutNanos, long longestNanos, Consumer<T> expired) {
        this.host = host;
        this.timeoutNanos = timeoutNanos;
        this.longestNanos = longestNanos;
        this.expired = expired;
        movedAt = host.now();
    }

    void add(T item) {
        waiting.put(item, host.now());
        if (!armed) {
            armed = true;
            host.schedule(timeoutNanos, this::expire);
        }
    }

    /** Notes that an item has been served. Call this before removing it. */
    void served(T item) {
        if (!waiting.isEmpty() && waiting.keySet().iterator().next().equals(item)) {
            movedAt = host.now();
        }
    }

    /** Returns whether the item was still waiting. */
    boolean remove(T item) {
        return waiting.remove(item) != null;
    }

    int size() {
        return waiting.size();
    }

    /** Returns a copy, oldest first. */
    List<T> all() {
        return new ArrayList<>(waiting.keySet());
    }

    private void expire() {
        while (!waiting.isEmpty()) {
            Map.Entry<T, Long> oldest = waiting.entrySet().iterator().next();
            long waited = host.now() - oldest.getValue();
            long left = Math.min(longestNanos - waited, timeoutNanos - Math.min(waited, host.now() - movedAt));
            if (left > 0) {
                host.schedule(left, this::expire);
                return;
            }
            expired.accept(oldest.getKey());
        }
        armed = false;
    }
}
