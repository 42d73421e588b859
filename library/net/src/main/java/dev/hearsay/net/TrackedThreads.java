package dev.hearsay.net;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Makes threads, all of them daemons, and knows which have not ended yet. Thread-safe. */
final class TrackedThreads {
    private final Set<Thread> made = ConcurrentHashMap.newKeySet();

    /**
     * For threads that nodes need: who waits for a node on one of them may wait for himself.
     *
     * @param name what they are called, with numbers behind it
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
     * For threads that run code of the application.
     *
     * @param name what they are called, with numbers behind it
     */
    ThreadFactory forApplications(String name) {
        return new Factory(name);
    }

    /** Whether nodes need the current thread. */
    static boolean isNodes() {
        return Thread.currentThread() instanceof NodeThread;
    }

    /** Whether it has made any that may not have ended. */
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

    /** Something that waits for threads to end. */
    @FunctionalInterface
    interface Wait {
        void run() throws InterruptedException;
    }

    /** Waits, and then does what follows, on a thread of the JVM's: only so can all of ours have ended by then. */
    static void afterwards(Wait wait, Runnable next) {
        var unused = CompletableFuture.runAsync(() -> {
            try {
                wait.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            next.run();
        });
    }
}
