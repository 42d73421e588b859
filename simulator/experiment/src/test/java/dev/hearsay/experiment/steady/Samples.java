package dev.hearsay.experiment.steady;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The heap of a member and the cost of a round, over several rounds. The least values count, because buffers come and go. */
final class Samples {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** A field may grow by half and these bytes, as the shards of an index do. What leaks from the start doubles between the middle and the end. */
    private static final long FIELD_SLACK_BYTES = 1024;

    private final Map<String, Long> fields = new TreeMap<>();
    private long heap = Long.MAX_VALUE;
    private long allocated = Long.MAX_VALUE;
    private long cpuNanos = Long.MAX_VALUE;

    /** Runs a round, and notes what it costs all members together. */
    void measure(Runnable round) {
        // A map with weak values drops an entry at its first use after a collection.
        System.gc();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        round.run();
        allocated = Math.min(allocated, THREADS.getCurrentThreadAllocatedBytes() - bytes);
        cpuNanos = Math.min(cpuNanos, THREADS.getCurrentThreadCpuTime() - nanos);
    }

    void weigh(List<Object> roots, Set<String> skipped) throws ReflectiveOperationException {
        Map<String, Long> sample = RetainedHeap.of(roots, skipped);
        if (fields.isEmpty()) {
            fields.putAll(sample);
        }
        fields.replaceAll((field, bytes) -> Math.min(bytes, sample.getOrDefault(field, 0L)));
        heap = Math.min(
                heap, sample.values().stream().mapToLong(Long::longValue).sum());
    }

    /** @param timed whether CPU time counts too, which needs a quiet machine */
    void assertNoGrowthSince(Samples middle, String run, boolean timed) {
        String figures = run + ": " + middle + " in the middle, and " + this + " at the end";
        List<String> grown = fields.keySet().stream()
                .filter(field -> bytes(field) > middle.bytes(field) * 1.5 + FIELD_SLACK_BYTES)
                .sorted(Comparator.comparingLong(field -> middle.bytes(field) - bytes(field)))
                .map(field -> field + " from " + middle.bytes(field) + " to " + bytes(field) + " bytes")
                .toList();
        System.out.println(figures + "; grown: " + grown);
        assertAll(
                figures,
                () -> assertTrue(grown.isEmpty() && heap <= middle.heap * 1.05, "the heap has grown: " + grown),
                () -> assertTrue(allocated <= middle.allocated * 1.15, "a round allocates more"),
                () -> assertTrue(!timed || cpuNanos <= middle.cpuNanos * 1.5, "a round takes longer"));
    }

    private long bytes(String field) {
        return fields.getOrDefault(field, 0L);
    }

    @Override
    public String toString() {
        return heap / 1000 + " kB retained (a round: " + allocated / 1000 + " kB allocated, " + cpuNanos / 1000
                + " us)";
    }
}
