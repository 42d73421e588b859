package dev.hearsay.node.callback;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the backlogs of several listeners together. Each may hold three times as much as is still free, so one slow
 * listener gets three quarters of the pool, and several always leave some room for a fast one. Thread-safe.
 */
public final class BacklogPool {
    private static final int TIMES_FREE = 3;

    private final AtomicLong free;

    public BacklogPool(long maxBytes) {
        this.free = new AtomicLong(maxBytes);
    }

    /** Opens the account of one listener, which must be closed with the listener. */
    public Account open() {
        return new Account();
    }

    /** The bytes that wait for one listener. */
    public final class Account {
        private volatile long bytes;
        private boolean closed;

        private Account() {}

        /** Counts more bytes, or fewer if the number is negative. */
        public synchronized void add(long more) {
            if (!closed) {
                bytes += more;
                free.addAndGet(-more);
            }
        }

        public long bytes() {
            return bytes;
        }

        /** Returns whether the listener holds more than its part of the pool. */
        public boolean isOverdrawn() {
            return bytes / TIMES_FREE > free.get();
        }

        /** Gives all bytes back. */
        public synchronized void close() {
            add(-bytes);
            closed = true;
        }
    }
}
