package dev.hearsay.net;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** How long garbage collection has stopped this process, as far as the JVM tells: to the millisecond. Thread-safe. */
final class GcTime {
    /** Collectors that work beside the program report whole cycles under this name, and their pauses under another. */
    private static final String CONCURRENT = "Cycles";

    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().contains(CONCURRENT))
            .toList();

    /** So many collections have taken so long. */
    record Total(long count, long nanos) {}

    /** Since the JVM started. */
    Total total() {
        long count = 0;
        long millis = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            millis += Math.max(0, collector.getCollectionTime());
            count += Math.max(0, collector.getCollectionCount());
        }
        return new Total(count, TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
