package dev.hearsay.node.callback;

import org.jspecify.annotations.Nullable;

/**
 * The events that wait in a {@link ListenerQueue}, and the policy that bounds them. The queue's lock guards it.
 *
 * @param <E> an event
 */
public interface EventBuffer<E> {
    /** Adds an event, and returns how many events that has displaced. */
    int add(E event);

    /** Removes the next event; null if there is none. */
    @Nullable E poll();

    int size();

    /** Returns how many of the next events a leave waits for. */
    default int awaited() {
        return size();
    }
}
