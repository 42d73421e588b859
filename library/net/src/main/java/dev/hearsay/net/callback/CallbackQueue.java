package dev.hearsay.net.callback;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The tasks of {@link CallbackThreads}. Adding one wakes no thread, so that many can share one call of {@link #wake}. */
@SuppressWarnings("serial") // Never serialized.
final class CallbackQueue extends LinkedBlockingQueue<Runnable> {
    /** The latest first, whose caches are warm. A semaphore would wake a second thread along with each. */
    private final Deque<Thread> sleepers = new ConcurrentLinkedDeque<>();

    private final long longestSleepNanos;
    private volatile Runnable unattended = () -> {};

    CallbackQueue(long longestSleepNanos) {
        this.longestSleepNanos = longestSleepNanos;
    }

    /** Sets what to do when tasks wait and all threads are at work, where they may block. */
    void onUnattended(Runnable action) {
        unattended = action;
    }

    /** Call it after adding a task. A thread that stops waiting checks as well, so one of the two sees the other. */
    void checkAttended() {
        if (isUnattended()) {
            unattended.run();
        }
    }

    /** Returns whether tasks wait while all threads are at work. */
    boolean isUnattended() {
        return !isEmpty() && !hasSleepers();
    }

    /** Has a thread look for tasks, if there are any. */
    void wake() {
        if (!isEmpty()) {
            // It stays listed until it runs, so that further calls do not wake further threads.
            LockSupport.unpark(sleepers.peekFirst());
        }
    }

    /** Returns whether a thread waits for a task. */
    boolean hasSleepers() {
        return !sleepers.isEmpty();
    }

    @Override
    public @Nullable Runnable poll(long timeout, TimeUnit unit) throws InterruptedException {
        try {
            Runnable task = poll();
            return task == null ? await(unit.toNanos(timeout)) : task;
        } finally {
            // This thread may block in its task, or end: the rest must not wait for it.
            wake();
            checkAttended();
        }
    }

    private @Nullable Runnable await(long nanos) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        sleepers.addFirst(Thread.currentThread());
        try {
            Runnable task = poll();
            for (long left = nanos; task == null && left > 0; left = deadline - System.nanoTime()) {
                LockSupport.parkNanos(this, Math.min(left, longestSleepNanos));
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                task = poll();
            }
            return task;
        } finally {
            sleepers.remove(Thread.currentThread());
        }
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
