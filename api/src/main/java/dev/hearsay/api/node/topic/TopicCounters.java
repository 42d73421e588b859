package dev.hearsay.api.node.topic;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BiConsumer;

/** The figures of topics. Thread-safe. */
final class TopicCounters {
    enum Count {
        PUBLISHED,
        RECEIVED,
        DUPLICATES,
        MISSED,
        GRAFTS,
        FRAMES_DROPPED,
        BYTES_RETAINED
    }

    private final AtomicLongArray values = new AtomicLongArray(Count.values().length);

    void add(Count count, long amount) {
        values.addAndGet(count.ordinal(), amount);
    }

    long get(Count count) {
        return values.get(count.ordinal());
    }

    void forEach(BiConsumer<String, Long> figure) {
        for (Count count : Count.values()) {
            figure.accept("hearsay.topic_" + count.name().toLowerCase(Locale.ROOT), get(count));
        }
    }
}
