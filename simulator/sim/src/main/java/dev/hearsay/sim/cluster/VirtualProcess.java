package dev.hearsay.sim.cluster;

import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Timeline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** One process on a machine, from its start to its end. An application's tasks run only while the process exists. */
final class VirtualProcess {
    private final SimulatedClusters clusters;
    private final Timeline timeline;
    private final SimNode node;
    private final int start;
    private final Machine machine;
    private boolean closed;
    private boolean onLoop;
    private long lastTaskAt;

    VirtualProcess(SimulatedClusters clusters, Timeline timeline, SimNode node, Machine machine) {
        this.clusters = clusters;
        this.machine = machine;
        this.timeline = timeline;
        this.node = node;
        this.start = timeline.starts(node) + 1;
    }

    SimulatedClusters clusters() {
        return clusters;
    }

    Timeline timeline() {
        return timeline;
    }

    SimNode node() {
        return node;
    }

    Machine machine() {
        return machine;
    }

    /** Returns the machine's monotonic clock, in nanoseconds. */
    long nanos() {
        clusters.watchdog.onClockRead();
        return timeline.nanoTime(node);
    }

    /** Returns whether the process exists, paused or not. Closing its node does not end it, but a kill does. */
    boolean alive() {
        return timeline.starts(node) == start && (node.isUp() || closed);
    }

    /** Makes a future that this process completes. */
    <T> CompletableFuture<T> newFuture() {
        return clusters.waits.newFuture(this::alive);
    }

    /** Closes the node on behalf of its application. */
    void close() {
        closed = true;
        timeline.end(node);
    }

    /** Ends the process after its node was closed. */
    void exit() {
        closed = false;
    }

    /** Runs an action after a delay, if the process still exists. */
    void later(long delayNanos, Runnable action) {
        timeline.schedule(node, delayNanos, () -> {
            if (alive()) {
                runWatched(action);
            }
        });
    }

    /** Runs the node's own code, which a real member runs on its event loop. */
    void onLoop(Runnable action) {
        boolean before = onLoop;
        onLoop = true;
        try {
            action.run();
        } finally {
            onLoop = before;
        }
    }

    boolean isOnLoop() {
        return onLoop;
    }

    /** Like {@link #later}, for the application's code. */
    void callLater(long delayNanos, Runnable callback) {
        later(delayNanos, () -> call(callback));
    }

    /** Runs the application's code until it returns or sleeps. Call it only as the last thing in an action of {@link #later}. */
    void call(Runnable callback) {
        CallbackThreads threads = clusters.threads;
        if (threads == null) {
            callback.run();
        } else {
            threads.run(this, () -> run(callback));
        }
    }

    private void runWatched(Runnable action) {
        clusters.watchdog.begin();
        run(action);
        BlockedCallback blocked = clusters.watchdog.end();
        if (blocked != null) {
            failed(blocked);
        }
    }

    /** Runs the action, and reports what it throws. */
    void run(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    /** Reports an application's uncaught exception. */
    void failed(Throwable failure) {
        clusters.failed(node, failure);
    }

    /** Returns the executors on which the application is called. */
    Callbacks callbacks() {
        return new Callbacks(this::executeForListeners, action -> callLater(0, action), (event, failure) -> {
            if (!clusters.tolerated.test(failure)) {
                failed(failure);
            }
        });
    }

    /** Runs a task on the application's executor, with its faults. Tasks keep their order when the delay shrinks. */
    private void executeForListeners(Runnable task) {
        if (machine.rejectsTasks) {
            throw new RejectedExecutionException("the executor of " + node.name() + " is full");
        }
        long now = timeline.elapsed(node);
        lastTaskAt = Math.max(lastTaskAt, now + machine.taskDelayNanos);
        callLater(lastTaskAt - now, task);
    }

    /** Refuses a call from another thread while time passes. */
    void enter() {
        clusters.enter();
    }
}
