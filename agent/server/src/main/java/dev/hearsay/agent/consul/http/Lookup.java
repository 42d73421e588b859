package dev.hearsay.agent.consul.http;

import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A read that can block. It is split into a cheap look at the data and the rendering of an answer.
 *
 * @param topic the changes after which it is read again
 * @param subjects how the keys or service names begin whose changes concern it
 * @param source reads all that the answer depends on, cheaply, as an immutable value with {@code equals}
 * @param render makes the answer of that value. It may propose an index that it took from the {@link IndexClock}. A
 *     proposal above the present index counts as a change, even if the body is the same
 */
public record Lookup<T>(Topic topic, List<String> subjects, Supplier<T> source, Function<T, Reply> render) {
    /** Makes one that every change of its topic concerns. */
    public Lookup(Topic topic, Supplier<T> source, Function<T, Reply> render) {
        this(topic, List.of(""), source, render);
    }

    /** Makes one that reads the instances of a service. */
    public static <T> Lookup<T> ofService(String name, Supplier<T> source, Function<T, Reply> render) {
        return new Lookup<>(Topic.CATALOG, List.of(name.toLowerCase(Locale.ROOT)), source, render);
    }

    boolean isConcernedBy(NavigableSet<String> changed) {
        for (String subject : subjects) {
            String next = changed.ceiling(subject);
            if (next != null && next.startsWith(subject)) {
                return true;
            }
        }
        return false;
    }

    /** Marks a source that holds much more than its answer. It is kept only while requests wait for it to change. */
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
