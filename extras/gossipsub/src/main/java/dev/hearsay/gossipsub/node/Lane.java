package dev.hearsay.gossipsub.node;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of work off the loop. One worker drains it in order, so a burst costs one handoff between threads,
 * and a task that blocks holds up only its own lane. Thread-safe.
 */
final class Lane {
    /** Beyond either bound a task is refused. {@link Backpressure} stops reading well before that. */
    static final int MAX_TASKS = 16_384;

    static final int MAX_BYTES = 64 << 20;

    /** Guesses: enough to keep a worker busy while the loop resumes reading. */
    private static final int CROWDED_TASKS = 1024;

    private static final int CROWDED_BYTES = 8 << 20;

    private record Task(int bytes, Runnable work) {}

    private final Executor workers;
    private final int width;
    private final ArrayDeque<Task> queue = new ArrayDeque<>();
    private long bytes;
    private int running;
    private long progress;

    /** Whether reading has waited for this lane in vain. Belongs to the loop. */
    boolean lagging;

    Lane(Executor workers) {
        this(workers, 1);
    }

    /** Makes a lane that runs up to {@code width} tasks at once. */
    Lane(Executor workers, int width) {
        this.workers = workers;
        this.width = width;
    }

    /** Queues work that holds this many bytes. Returns false if the lane is full. */
    boolean offer(int size, Runnable work) {
        synchronized (this) {
            if (queue.size() >= MAX_TASKS || bytes + size > MAX_BYTES) {
                return false;
            }
            queue.add(new Task(size, work));
            bytes += size;
            if (running == width) {
                return true;
            }
            running++;
        }
        workers.execute(this::drain);
        return true;
    }

    /** Returns whether no task waits. One may be running. */
    synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    synchronized boolean isCrowded() {
        return queue.size() >= CROWDED_TASKS || bytes >= CROWDED_BYTES;
    }

    synchronized boolean isRelieved() {
        return queue.size() < CROWDED_TASKS / 2 && bytes < CROWDED_BYTES / 2;
    }

    /** Returns how much work has been begun so far, where a crowded lane holds at least 1. */
    synchronized double progress() {
        return (double) progress / CROWDED_BYTES;
    }

    private void drain() {
        Task task = next();
        try {
            while (task != null) {
                task.work().run();
                task = next();
            }
        } finally {
            if (task != null) {
                // An Error from the application goes on to the driver, and another worker takes over.
                workers.execute(this::drain);
            }
        }
    }

    private synchronized @Nullable Task next() {
        Task task = queue.poll();
        if (task == null) {
            running--;
        } else {
            bytes -= task.bytes();
            progress += Math.max(task.bytes(), CROWDED_BYTES / CROWDED_TASKS);
        }
        return task;
    }
}
