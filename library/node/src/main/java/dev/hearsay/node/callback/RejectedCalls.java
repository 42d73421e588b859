package dev.hearsay.node.callback;

import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the calls that an application's executor has rejected, as a pool with a full queue does. A plain
 * {@link java.util.concurrent.Executor} cannot say that it is shut down, so the attempts end with the node. Any thread.
 */
public final class RejectedCalls implements Callbacks.Rejections {
    private static final Logger log = LoggerFactory.getLogger(RejectedCalls.class);

    /** A guess: short for a listener, and cheap for a loop whose executor stays full. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final String node;
    private final NodeLoop loop;
    private final LogLimit retryLines = new LogLimit();
    private final LogLimit dropLines = new LogLimit();

    /** At most one for each listener. */
    private final List<Runnable> attempts = new ArrayList<>();

    private long unreported;
    private boolean closed;

    public RejectedCalls(String node, NodeLoop loop) {
        this.node = node;
        this.loop = loop;
    }

    @Override
    public synchronized boolean retry(Runnable attempt) {
        if (closed) {
            return false;
        }
        if (attempts.isEmpty()) {
            loop.execute(this::scheduleAttempts);
        }
        attempts.add(attempt);
        if (retryLines.pass(loop.nanoTime())) {
            log.warn(
                    "member '{}': the application's executor rejects tasks. Callbacks wait until it accepts them",
                    node);
        }
        return true;
    }

    private synchronized void scheduleAttempts() {
        if (!closed) {
            loop.schedule(this::runAttempts, RETRY_NANOS);
        }
    }

    private void runAttempts() {
        List<Runnable> due;
        synchronized (this) {
            due = List.copyOf(attempts);
            attempts.clear();
        }
        due.forEach(Runnable::run);
    }

    @Override
    public synchronized void dropped(int calls) {
        unreported += calls;
        if (closed || dropLines.pass(loop.nanoTime())) {
            report();
        }
    }

    /** Makes a last attempt for each listener, and reports what was dropped. */
    public void close() {
        synchronized (this) {
            closed = true;
            report();
        }
        runAttempts();
    }

    private void report() {
        if (unreported > 0) {
            log.warn(
                    "member '{}': the application's executor is shut down. Callbacks dropped: {}. "
                            + "Close the member before its executor",
                    node,
                    unreported);
            unreported = 0;
        }
    }
}
