package dev.hearsay.net.callback;

import dev.hearsay.node.callback.WaitStrategy;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps a writer awake for its result, and the loop for the writer's next command. The two wake-ups would take longer
 * than the write. {@link SpinWait} backs off where spinning does not pay, as with fsync or an occasional writer.
 */
public final class SpinningStrategy implements WaitStrategy {
    /** Writers sleep after this many results, or they could keep the loop's queue filled and its sockets unread. A guess. */
    private static final int MAX_RELEASES = 16;

    private final EventLoop loop;
    private final SpinWait result = new SpinWait();
    private final SpinWait nextCommand = new SpinWait();

    /** How many writers the loop has released or passed to the store since it last read its sockets. */
    private final AtomicInteger releases = new AtomicInteger();

    public SpinningStrategy(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public void beforeSleep(Future<?> outcome) {
        if (releases.get() < MAX_RELEASES) {
            result.until(outcome::isDone);
        }
    }

    @Override
    public void afterRelease() {
        expectCommand();
    }

    /** Keeps the loop awake after it has done its part of a write. Does nothing on any other thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on the task.
    public void expectCommand() {
        if (loop.inEventLoop() && !loop.isShuttingDown() && releases.getAndIncrement() == 0) {
            // Unlike a plain task, a scheduled one lets the loop read its sockets first.
            loop.schedule(this::awaitCommand, 0, TimeUnit.NANOSECONDS);
        }
    }

    private void awaitCommand() {
        releases.set(0);
        if (loop instanceof SingleThreadEventExecutor tasks) {
            nextCommand.until(() -> tasks.pendingTasks() > 0);
        }
    }
}
