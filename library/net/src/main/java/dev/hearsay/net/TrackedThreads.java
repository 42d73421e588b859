package dev.hearsay.net;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Makes threads, all of them daemons, and knows which have not ended yet. Thread-safe. */
final class TrackedThreads {
    private final Set<Thread> made = ConcurrentHashMap.newKeySet();

    /**
     * Returns a factory for the threads that run nodes. Waiting for a node on one of them can deadlock.
     *
     * @param name the prefix of their names
     */
    ThreadFactory forNodes(String name) {
        return new Factory(name) {
            @Override
            protected Thread newThread(Runnable work, String numbered) {
                return new NodeThread(threadGroup, work, numbered);
            }
        };
    }

    /**
     * Returns a factory for threads that run the application's code.
     *
     * @param name the prefix of their names
     */
    ThreadFactory forApplications(String name) {
        return new Factory(name);
    }

    /** Returns whether the current thread is one that runs nodes. */
    static boolean isNodes() {
        return Thread.currentThread() instanceof NodeThread;
    }

    /** Returns whether it has made any that may not have ended. */
    boolean any() {
        return !made.isEmpty();
    }

    /** Waits until all have ended, at most that long. */
    void join(long millis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        for (Thread thread : made) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left > 0) {
                thread.join(left);
            }
        }
    }

    private class Factory extends DefaultThreadFactory {
        Factory(String name) {
            super(name, true);
        }

        @Override
        public Thread newThread(Runnable work) {
            Thread thread = super.newThread(work);
            made.removeIf(each -> each.getState() == Thread.State.TERMINATED);
            made.add(thread);
            return thread;
        }
    }

    private static final class NodeThread extends FastThreadLocalThread {
        NodeThread(ThreadGroup group, Runnable work, String name) {
            super(group, work, name);
        }
    }
}
