package dev.hearsay.lab;

import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Joins restarted nodes through the first running one, and retries after a pause, as an agent with {@code -retry-join}
 * does.
 */
final class Rejoining {
    private final Simulation sim;
    private final double pauseNanos;

    /** The pending retries. All pauses are equally long, so the first is due first. */
    private final Deque<Attempt> attempts = new ArrayDeque<>();

    private record Attempt(int node, double at) {}

    Rejoining(Simulation sim, double pauseNanos) {
        this.sim = sim;
        this.pauseNanos = pauseNanos;
    }

    /** Joins the node, or schedules a retry if no other node runs. */
    void join(int node) {
        for (SimNode other : sim.nodes()) {
            if (other.index() != node && other.isUp() && !other.isPaused()) {
                sim.join(node, other.index());
                return;
            }
        }
        failed(node);
    }

    /** Schedules a retry after a failed join. */
    void failed(int node) {
        attempts.add(new Attempt(node, sim.now().toNanos() + pauseNanos));
    }

    /** Retries the joins that are due, for nodes that still run and are still alone. */
    void tryAgain() {
        while (!attempts.isEmpty() && attempts.getFirst().at <= sim.now().toNanos()) {
            SimNode node = sim.node(attempts.removeFirst().node);
            if (node.isUp() && !node.isPaused() && node.members().live() == 1) {
                join(node.index());
            }
        }
    }
}
