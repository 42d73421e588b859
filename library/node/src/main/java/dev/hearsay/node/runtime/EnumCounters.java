package dev.hearsay.node.runtime;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * One figure for each constant of an enum. Thread-safe.
 *
 * @param <C> names the figures
 */
public final class EnumCounters<C extends Enum<C>> {
    private final String prefix;
    private final C[] counts;
    private final AtomicLongArray values;

    /** A figure's name is the prefix and its constant in lower case. */
    public EnumCounters(String prefix, Class<C> type) {
        this.prefix = prefix;
        this.counts = type.getEnumConstants();
        this.values = new AtomicLongArray(counts.length);
    }

    /** Adds an amount, which may be negative. */
    public void add(C count, long amount) {
        values.addAndGet(count.ordinal(), amount);
    }

    /** Returns a figure. */
    public long get(C count) {
        return values.get(count.ordinal());
    }

    /** Adds the figures to a node's statistics. */
    public void addTo(Map<String, Object> stats) {
        for (C count : counts) {
            stats.put(prefix + count.name().toLowerCase(Locale.ROOT), get(count));
        }
    }
}
