package dev.hearsay.node.log;

import dev.hearsay.node.runtime.NodeLoop;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Admits the first log lines of each kind in a minute, and reports how many it has omitted when that minute ends. It sets
 * a timer only after it has omitted a line. Thread-safe.
 */
final class LineQuota {
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final NodeLoop loop;
    private final int linesPerKind;
    private final BiConsumer<String, Long> onOmitted;
    private final Map<String, Long> counts = new TreeMap<>();
    private long windowStart;
    private boolean summaryDue;

    LineQuota(NodeLoop loop, int linesPerKind, BiConsumer<String, Long> onOmitted) {
        this.loop = loop;
        this.linesPerKind = linesPerKind;
        this.onOmitted = onOmitted;
    }

    /** Counts a line, and returns whether to write it. The kinds must come from a fixed set. */
    synchronized boolean admits(String kind) {
        long now = loop.nanoTime();
        if (counts.isEmpty() || (!summaryDue && now - windowStart >= WINDOW_NANOS)) {
            counts.clear();
            windowStart = now;
        }
        boolean admitted = counts.merge(kind, 1L, Long::sum) <= linesPerKind;
        if (!admitted && !summaryDue) {
            summaryDue = true;
            long remaining = windowStart + WINDOW_NANOS - now;
            loop.command(() -> loop.schedule(this::summarize, remaining));
        }
        return admitted;
    }

    /** Reports the omitted lines, and renews the quota. */
    synchronized void summarize() {
        counts.forEach((kind, count) -> {
            if (count > linesPerKind) {
                onOmitted.accept(kind, count - linesPerKind);
            }
        });
        counts.clear();
        summaryDue = false;
    }
}
