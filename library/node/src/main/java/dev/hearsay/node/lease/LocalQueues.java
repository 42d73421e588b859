package dev.hearsay.node.lease;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This member's requests that wait for the same lock, in the order of their calls. Only the first of each queue talks to
 * other members.
 *
 * @param <K> what names a lock
 * @param <R> a request
 */
final class LocalQueues<K, R> {
    private final Map<K, Set<R>> queues = new HashMap<>();

    /** Returns whether the request is the first. */
    boolean add(K lock, R request) {
        Set<R> queue = queues.computeIfAbsent(lock, any -> new LinkedHashSet<>());
        queue.add(request);
        return queue.size() == 1;
    }

    @Nullable R first(K lock) {
        Set<R> queue = queues.get(lock);
        return queue == null ? null : queue.iterator().next();
    }

    /** Removes a request if it is there. Returns the request that becomes the first by that, or null. */
    @Nullable R remove(K lock, R request) {
        boolean wasFirst = request.equals(first(lock));
        queues.computeIfPresent(lock, (same, queue) -> queue.remove(request) && queue.isEmpty() ? null : queue);
        return wasFirst ? first(lock) : null;
    }
}
