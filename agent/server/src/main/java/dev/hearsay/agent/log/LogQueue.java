package dev.hearsay.agent.log;

import static java.util.Objects.requireNonNull;

import dev.hearsay.agent.VitalThreads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lines on their way to one writer, which sleeps while there are none. What does not fit is dropped and counted. Thread-safe. */
final class LogQueue {
    /** A guess: enough for a full queue, and no noticeable delay of an exit. */
    private static final int DRAIN_MILLIS = 500;

    private final Deque<LogLine> lines = new ArrayDeque<>();
    private final int capacity;
    private volatile @Nullable Thread writer;
    private long dropped;
    private boolean closed;

    LogQueue(int capacity) {
        this.capacity = capacity;
    }

    /** Adds a line without waiting for the writer. */
    synchronized void offer(LogLine line) {
        if (lines.size() < capacity) {
            lines.addLast(line);
            notifyAll();
        } else {
            dropped++;
        }
    }

    /** Waits for the next line; null once the queue is closed and empty. */
    synchronized @Nullable LogLine take() throws InterruptedException {
        while (lines.isEmpty() && !closed) {
            wait();
        }
        return lines.pollFirst();
    }

    /** Counts a line that was taken and could not be written. */
    synchronized void countDropped() {
        dropped++;
    }

    /** Returns how many lines were dropped since the last report; 0 until the writer has caught up. */
    synchronized long reportDropped() {
        long reported = lines.isEmpty() ? dropped : 0;
        dropped -= reported;
        return reported;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Queues the ring's lines from this level on, and starts the writer's thread. */
    void start(LogRing ring, Supplier<LogLevel> least, String threadName, Runnable write) {
        ring.subscribe(line -> {
            if (line.level().compareTo(least.get()) >= 0) {
                offer(line);
            }
        });
        writer = VitalThreads.start(threadName, write);
    }

    /** Closes the queue, and gives the writer {@value #DRAIN_MILLIS} ms for the remaining lines. */
    void drain() {
        close();
        try {
            requireNonNull(writer, "not started").join(DRAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
