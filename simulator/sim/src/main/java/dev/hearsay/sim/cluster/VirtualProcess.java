package dev.hearsay.sim.cluster;

import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Timeline;
import java.util.concurrent.RejectedExecutionException;

/** One process on a machine, from its start to its end: whatever an application does there, it does as long as the process is there. */
final class VirtualProcess {
    private final SimulatedClusters clusters;
    private final Timeline timeline;
    private final SimNode node;
    private final int start;
    private final Machine machine;
    private boolean closed;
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

    /** The machine's monotonic clock, in nanoseconds. */
    long nanos() {
        return timeline.nanoTime(node);
    }

    /** Whether it runs, or stands still: one whose node was closed goes on, one that was killed does not. */
    boolean alive() {
        return timeline.starts(node) == start && (node.isUp() || closed);
    }

    /** The application closes its node. */
    void close() {
        closed = true;
        timeline.end(node);
    }

    /** The process ends after its node was closed. */
    void exit() {
        closed = false;
    }

    /** Does it after that time, if the process is still there. */
    void later(long delayNanos, Runnable action) {
        timeline.schedule(node, delayNanos, () -> {
            if (alive()) {
                run(action);
            }
        });
    }

    private void run(Runnable action) {
        try {
            action.run();
        } catch (InvariantViolation e) {
            throw e;
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    /** The application has thrown what nobody catches. */
    void failed(Throwable failure) {
        clusters.failed(node, failure);
    }

    /** How the application is called here. */
    Callbacks callbacks() {
        return new Callbacks(
                this::executeForListeners, action -> later(0, action), (event, failure) -> failed(failure));
    }

    /** The application's executor, with its faults. Tasks keep their order when its delay shrinks. */
    private void executeForListeners(Runnable task) {
        if (machine.rejectsTasks) {
            throw new RejectedExecutionException("the executor of " + node.name() + " is full");
        }
        long now = timeline.elapsed(node);
        lastTaskAt = Math.max(lastTaskAt, now + machine.taskDelayNanos);
        later(lastTaskAt - now, task);
    }

    /** Whoever calls a node does so on the thread on which time passes, or while it does not. */
    void enter() {
        clusters.enter();
    }
}
