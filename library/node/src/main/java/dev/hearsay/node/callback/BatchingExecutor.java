package dev.hearsay.node.callback;

import java.util.concurrent.Executor;

/** An executor that may hold tasks back until the calling event loop has finished its present work. */
public interface BatchingExecutor extends Executor {
    /** Starts the tasks that were held back. Any thread. */
    void flush();

    /** Like {@link #execute}, for news that nobody waits for. While it keeps coming, it may be held back for a few milliseconds. */
    void executeForNews(Runnable task);

    /** Like {@link #execute}, for a task that gives the loop a reply to send. An idle loop may stay awake for it. */
    void executeForReply(Runnable task);

    /** Raises the bound on threads, or lowers it again. Threads start only for tasks that wait. Any thread. */
    void raiseBound(long threads);
}
