package dev.hearsay.node.partition;

import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.ListenerQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of a {@link PartitionCallQueue} on a bounded number of the executor's threads. A worker chooses its
 * call only once it has a thread, so a small executor does not change the order. The queue's lock makes the writes of
 * each call visible to the next. Thread-safe.
 */
final class CallRunner {
    private final PartitionCallQueue queue;
    private final int concurrency;
    private final Callbacks callbacks;
    private final LongSupplier clock;

    /** Guarded by the runner, like the counts. */
    private final Deque<Worker> idle = new ArrayDeque<>();

    private int workers;

    /** The workers that are due to choose a call. */
    private int woken;

    CallRunner(PartitionCallQueue queue, int concurrency, Callbacks callbacks, LongSupplier clock) {
        this.queue = queue;
        this.concurrency = concurrency;
        this.callbacks = callbacks;
        this.clock = clock;
    }

    void submit(PartitionCall call) {
        queue.add(call);
        wakeWorkers();
    }

    private void wakeWorkers() {
        for (Worker worker = nextToWake(); worker != null; worker = nextToWake()) {
            worker.turns.offer(worker);
        }
    }

    private synchronized @Nullable Worker nextToWake() {
        if (woken >= queue.startable() || (idle.isEmpty() && workers == concurrency)) {
            return null;
        }
        woken++;
        if (idle.isEmpty()) {
            workers++;
            return new Worker();
        }
        return idle.pop();
    }

    /** Returns the worker's next call. Without one, the worker becomes idle. */
    private synchronized @Nullable PartitionCall begin(Worker worker) {
        woken--;
        PartitionCall call = queue.poll();
        if (call == null) {
            idle.push(worker);
        }
        return call;
    }

    private synchronized void finish(PartitionCall call, long tookNanos) {
        woken++;
        queue.finish(call, tookNanos);
    }

    private final class Worker implements ListenerQueue.Awaited {
        /** Holds at most one turn. It shares the thread with other listeners, and repeats a rejected task. */
        final ListenerQueue<Worker> turns = new ListenerQueue<>(Worker::runCall, 1, callbacks, () -> {});

        private void runCall() {
            PartitionCall call = begin(this);
            if (call == null) {
                return;
            }
            long began = clock.getAsLong();
            try {
                call.action().run();
            } catch (RuntimeException | Error e) {
                callbacks.failures().failed(call, e);
            } finally {
                finish(call, clock.getAsLong() - began);
                turns.offer(this);
                // The end of a load lets both the partition's request and another load start.
                wakeWorkers();
            }
        }

        @Override
        public void onDropped() {
            for (PartitionCall call = begin(this); call != null; call = begin(this)) {
                call.otherwise().run();
                finish(call, 0);
            }
        }
    }
}
