package dev.hearsay.net;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The tasks of {@link CallbackThreads}. Adding one wakes no thread, so that many can share one call of {@link #wake}. */
@SuppressWarnings("serial") // Never serialized.
final class CallbackQueue extends LinkedBlockingQueue<Runnable> {
    private final Semaphore wakeUps = new Semaphore(0);

    /** Has a thread look for tasks, if there are any. */
    void wake() {
        if (!isEmpty() && wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    /** Whether a thread waits for a task. */
    boolean hasSleepers() {
        return wakeUps.hasQueuedThreads();
    }

    @Override
    public @Nullable Runnable poll(long timeout, TimeUnit unit) throws InterruptedException {
        Runnable task = poll();
        while (task == null && wakeUps.tryAcquire(timeout, unit)) {
            task = poll();
        }
        // This task may block: the rest must not wait for it.
        wake();
        return task;
    }

    @Override
    public Runnable take() throws InterruptedException {
        Runnable task;
        do {
            task = poll(1, TimeUnit.DAYS);
        } while (task == null);
        return task;
    }
}
