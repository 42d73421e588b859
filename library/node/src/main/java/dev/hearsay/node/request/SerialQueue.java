package dev.hearsay.node.request;

import dev.hearsay.node.runtime.NodeLoop;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs tasks on an executor, each after the one before has finished. Tasks that finish at once share one hand-over to the executor, which
 * costs more than most of them. On the loop.
 */
final class SerialQueue {

    /** The tasks that share one hand-over, before the thread is given back. A guess. */
    private static final int MAX_BATCH = 64;

    interface Task {
        /** Runs on the executor. The result completes on any thread, and never fails. */
        CompletableFuture<?> start();

        void onRejected();
    }

    private final NodeLoop loop;
    private final Executor executor;
    private final Runnable onEmpty;
    private final Queue<Task> waiting = new ConcurrentLinkedQueue<>();
    private boolean running;

    SerialQueue(NodeLoop loop, Executor executor, Runnable onEmpty) {
        this.loop = loop;
        this.executor = executor;
        this.onEmpty = onEmpty;
    }

    void add(Task task) {
        waiting.add(task);
        if (!running) {
            proceed();
        }
    }

    private void proceed() {
        running = true;
        while (!waiting.isEmpty()) {
            try {
                executor.execute(this::runBatch);
                return;
            } catch (RejectedExecutionException e) {
                waiting.remove().onRejected();
            }
        }
        running = false;
        onEmpty.run();
    }

    private void runBatch() {
        CompletableFuture<?> last = waiting.remove().start();
        for (int i = 1; i < MAX_BATCH && last.isDone() && !waiting.isEmpty(); i++) {
            last = waiting.remove().start();
        }
        var _ = last.whenComplete((value, failure) -> loop.execute(this::proceed));
    }
}
