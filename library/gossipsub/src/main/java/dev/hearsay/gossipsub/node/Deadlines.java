package dev.hearsay.gossipsub.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Things that wait with one timeout. They expire in the order of their arrival, so one timer serves them all. Belongs
 * to the loop.
 *
 * @param <T> what waits
 */
final class Deadlines<T> {
    private final Host host;
    private final long timeoutNanos;
    private final Consumer<T> expired;
    private final Map<T, Long> waiting = new LinkedHashMap<>();
    private boolean armed;

    /** {@code expired} is called for each item that is still there at its deadline, and must remove it. */
    Deadlines(Host host, long timeoutNanos, Consumer<T> expired) {
        this.host = host;
        this.timeoutNanos = timeoutNanos;
        this.expired = expired;
    }

    void add(T item) {
        waiting.put(item, host.now() + timeoutNanos);
        if (!armed) {
            armed = true;
            host.schedule(timeoutNanos, this::expire);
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
            long left = oldest.getValue() - host.now();
            if (left > 0) {
                host.schedule(left, this::expire);
                return;
            }
            expired.accept(oldest.getKey());
        }
        armed = false;
    }
}
