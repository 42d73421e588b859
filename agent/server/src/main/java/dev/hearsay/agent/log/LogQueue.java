package dev.hearsay.agent.log;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Lines on their way to one writer, which sleeps while there are none. What does not fit is dropped and counted. Thread-safe. */
final class LogQueue {
    private final Deque<LogLine> lines = new ArrayDeque<>();
    private final int capacity;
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
}
