package dev.hearsay.lab;

import dev.hearsay.lab.LabAction.Deed;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which part of an action is possible after the actions before it. A run and its scenario both ask here, so
 * they cannot disagree. An action skips the nodes that it does not fit, as a crash skips a node that is down.
 */
final class ActionRules {
    /** The most partitions between two heals. The links of a rumor have a bit for each. */
    static final int MAX_PARTITIONS = 31;

    private final boolean[] down;
    private final boolean[] paused;
    private int partitions;

    ActionRules(int nodes) {
        down = new boolean[nodes];
        paused = new boolean[nodes];
    }

    /**
     * Returns the action with only the nodes that it fits, and counts it as done.
     *
     * @throws IllegalStateException if no part of it is possible
     */
    LabAction admit(LabAction action) {
        switch (action.deed()) {
            case CRASH, RESTART, PAUSE, RESUME -> {
                return new LabAction(action.at(), action.deed(), change(action.deed(), action.nodes()), 0);
            }
            case PARTITION -> {
                if (partitions == MAX_PARTITIONS) {
                    throw new IllegalStateException("there are " + partitions + " partitions already: heal first");
                }
                partitions++;
            }
            case HEAL -> partitions = 0;
            case LOSS -> {}
        }
        return action;
    }

    private List<Integer> change(Deed deed, List<Integer> nodes) {
        List<Integer> changed = new ArrayList<>();
        for (int node : nodes) {
            if (fits(deed, node)) {
                changed.add(node);
                down[node] = deed == Deed.CRASH;
                paused[node] = deed == Deed.PAUSE;
            }
        }
        if (changed.isEmpty()) {
            int node = nodes.get(0);
            String state = down[node] ? "down" : paused[node] ? "paused" : "running";
            throw new IllegalStateException(
                    "node " + node + " is " + state + (nodes.size() > 1 ? ", and the others do not fit either" : ""));
        }
        return changed;
    }

    private boolean fits(Deed deed, int node) {
        return switch (deed) {
            case RESTART -> down[node];
            case RESUME -> paused[node];
            case PAUSE -> !down[node] && !paused[node];
            default -> !down[node];
        };
    }
}
