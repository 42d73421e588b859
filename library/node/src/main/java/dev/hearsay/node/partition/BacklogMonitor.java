package dev.hearsay.node.partition;

import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.concurrent.TimeUnit;

/**
 * Raises a condition while a {@link PartitionCallQueue} has a lasting backlog. An idle queue costs no timer. Runs on
 * the loop.
 */
final class BacklogMonitor {
    /** A backlog counts once it has lasted as long as a request's default timeout. */
    private static final int LASTING_SECONDS = 10;

    private final NodeLoop loop;
    private final HandoffSettings settings;
    private final PartitionCallQueue queue;
    private boolean scheduled;
    private int seconds;

    BacklogMonitor(NodeLoop loop, HandoffSettings settings, PartitionCallQueue queue) {
        this.loop = loop;
        this.settings = settings;
        this.queue = queue;
    }

    /** Looks at the queue each second, until it has no backlog. */
    void watch() {
        if (!scheduled && !loop.stopped()) {
            scheduled = true;
            loop.schedule(this::check, TimeUnit.SECONDS.toNanos(1));
        }
    }

    private void check() {
        scheduled = false;
        int backlog = queue.backlog();
        if (backlog == 0) {
            if (seconds >= LASTING_SECONDS) {
                // Another map with a backlog raises it again within a second.
                loop.conditions().clear(ConditionKind.PARTITION_BACKLOG);
            }
            seconds = 0;
            return;
        }
        if (++seconds >= LASTING_SECONDS) {
            loop.conditions()
                    .raise(
                            ConditionKind.PARTITION_BACKLOG,
                            "callbacks of partitions '" + settings.name() + "' have been queuing for more than "
                                    + LASTING_SECONDS + " s, with concurrency(" + settings.concurrency()
                                    + ") and loadConcurrency(" + settings.loadConcurrency() + ")",
                            "raise concurrency(n) on the partitions' builder and give its executor as many threads, or add members");
        }
        watch();
    }
}
