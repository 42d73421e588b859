package dev.hearsay.net;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads how long garbage collection has stopped this process. The JVM reports it in milliseconds. Thread-safe. */
final class GcTime {
    /** Collectors that work beside the program report whole cycles under this name, and their pauses under another. */
    private static final String CONCURRENT = "Cycles";

    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().contains(CONCURRENT))
            .toList();

    /** A number of collections, and their total time. */
    record Total(long count, long nanos) {}

    /** Returns the total since the JVM started. */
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
