package dev.hearsay.agent;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Counters that are shown under their names. A subclass declares each as a field; after that it is thread-safe. */
public abstract class NamedCounters {
    private final Map<String, AtomicLong> counters = new TreeMap<>();

    protected final AtomicLong counter(String name) {
        return counters.computeIfAbsent(name, absent -> new AtomicLong());
    }

    /** Returns the present values, ordered by name. */
    public final Map<String, Long> byName() {
        Map<String, Long> values = new TreeMap<>();
        counters.forEach((name, counter) -> values.put(name, counter.get()));
        return values;
    }
}
