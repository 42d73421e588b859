package dev.hearsay.net.callback;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/** Makes a pool's threads, and finds out whether they wait or compute. Thread-safe. */
final class Workers implements ThreadFactory {
    /** Reading a stack stops the JVM for a moment, so a few threads stand for all. */
    private static final int SAMPLE = 8;

    private final ThreadFactory threads;
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();

    Workers(ThreadFactory threads) {
        this.threads = threads;
    }

    @Override
    public Thread newThread(Runnable work) {
        return threads.newThread(() -> {
            running.add(Thread.currentThread());
            try {
                work.run();
            } finally {
                running.remove(Thread.currentThread());
            }
        });
    }

    /** Returns whether more threads would get more done. If all processors compute, they would only take time from the node's loop. */
    boolean wouldGainByMore() {
        List<Thread> sample = running.stream().limit(SAMPLE).toList();
        return running.size() < Runtime.getRuntime().availableProcessors()
                || 2 * sample.stream().filter(Workers::waits).count() >= sample.size();
    }

    /** A thread that waits for a socket or a file counts as runnable, and is in a native method. */
    private static boolean waits(Thread thread) {
        if (thread.getState() != Thread.State.RUNNABLE) {
            return true;
        }
        StackTraceElement[] stack = thread.getStackTrace();
        return stack.length > 0 && stack[0].isNativeMethod();
    }
}
