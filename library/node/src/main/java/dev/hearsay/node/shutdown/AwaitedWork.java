package dev.hearsay.node.shutdown;

import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The wait for the work that was running when a stage began. On the loop. */
final class AwaitedWork {
    private static final Logger log = LoggerFactory.getLogger(NodeShutdown.class);

    /** How long work may take that perhaps waits for the leave, or for a thread that never comes. A guess. */
    private static final long STALLED_NANOS = 1_000_000_000;

    private final FeatureContext context;
    private final Timeline timeline;
    private final RunningWork.Snapshot running;
    private final LongSupplier nanos;
    private final long began;
    private long activeAt;

    /** {@code nanos} is the time of the work itself, besides the deadline of the stage. */
    AwaitedWork(FeatureContext context, Timeline timeline, RunningWork.Snapshot running, LongSupplier nanos) {
        this.context = context;
        this.timeline = timeline;
        this.running = running;
        this.nanos = nanos;
        this.began = timeline.elapsed();
        this.activeAt = began;
    }

    /** Returns whether the work has finished. Abandons work that has stalled or used up its own time. */
    boolean poll() {
        long now = timeline.elapsed();
        if (running.isFinished() || !running.isStalled(context.callbacks().isShutdown())) {
            activeAt = now;
        }
        if (now - activeAt >= STALLED_NANOS || now - began >= nanos.getAsLong()) {
            abandon();
        }
        return running.isFinished();
    }

    void abandon() {
        var counts = new TreeMap<RunningWork.Kind, Integer>();
        running.abandon().forEach(kind -> counts.merge(kind, 1, Integer::sum));
        if (!counts.isEmpty()) {
            log.warn(
                    "member '{}' has run out of time to leave after {} ms, and abandons {}. Shorten that work, or raise the shutdown timeout",
                    context.name(),
                    timeline.elapsed() / 1_000_000,
                    counts.entrySet().stream()
                            .map(each -> each.getValue() + " "
                                    + each.getKey().name().toLowerCase(Locale.ROOT) + (each.getValue() == 1 ? "" : "s"))
                            .collect(Collectors.joining(", ")));
        }
    }
}
