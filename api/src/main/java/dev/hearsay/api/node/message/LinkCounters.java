package dev.hearsay.api.node.message;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/** The figures of links and requests. Thread-safe. */
public final class LinkCounters {
    enum Count {
        LINKS,
        LINKS_OPENED,
        LINKS_FAILED,
        LINK_BYTES_OUT,
        LINK_BYTES_IN,
        LINK_BYTES_QUEUED,
        LINK_BYTES_PARTIAL,
        LINK_FRAMES_DROPPED,
        REQUESTS_OUT,
        REQUESTS_OUT_FAILED,
        REQUESTS_IN,
        REQUESTS_IN_FAILED
    }

    private final AtomicLongArray values = new AtomicLongArray(Count.values().length);

    void add(Count count, long amount) {
        values.addAndGet(count.ordinal(), amount);
    }

    long get(Count count) {
        return values.get(count.ordinal());
    }

    /** Adds the figures to a node's statistics. */
    public void addTo(Map<String, Object> stats) {
        for (Count count : Count.values()) {
            stats.put("hearsay." + count.name().toLowerCase(Locale.ROOT), get(count));
        }
    }
}
