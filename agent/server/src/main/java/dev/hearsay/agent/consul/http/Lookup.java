package dev.hearsay.agent.consul.http;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A read that can block. It is split into a cheap look at the data and the rendering of an answer.
 *
 * @param topic the changes after which it is read again
 * @param source reads all that the answer depends on, cheaply, as an immutable value with {@code equals}
 * @param render makes the answer of that value. It may propose an index that it took from the {@link IndexClock}. A
 *     proposal above the present index counts as a change, even if the body is the same
 */
public record Lookup<T>(Topic topic, Supplier<T> source, Function<T, Reply> render) {
    /** Marks a source that holds a snapshot of the whole state. It is kept only while requests wait for it to change. */
    public interface Heavy {}

    /** What can change. */
    public enum Topic {
        /** Members, services and checks. */
        CATALOG,
        KV,
        /** User events. Clients derive the index from the id of the last event, so the proposed index always holds. */
        EVENTS
    }
}
