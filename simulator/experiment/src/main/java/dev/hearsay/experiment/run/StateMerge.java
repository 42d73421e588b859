package dev.hearsay.experiment.run;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.sim.SimNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Measures how far the members' shared states differ when the last fault ends, and how long they take to merge. */
final class StateMerge {
    private final ScenarioCluster cluster;
    private final long since;
    private final long lookNanos;
    private int diverged = -1;
    private long mergedAt = -1;

    StateMerge(ScenarioCluster cluster, long lookNanos) {
        this.cluster = cluster;
        this.since = cluster.scenario.lastFault().toNanos();
        this.lookNanos = lookNanos;
    }

    /** Call it after the faults were scheduled. */
    void schedule() {
        cluster.processes.at(since, () -> {
            diverged = countDiverged(cluster.running().toList());
            look();
        });
    }

    private void look() {
        if (versions() <= 1) {
            mergedAt = cluster.now();
        } else {
            cluster.processes.at(cluster.now() + lookNanos, this::look);
        }
    }

    /** Returns how many distinct states the running members have. */
    long versions() {
        return cluster.running()
                .mapToLong(node -> node.core().state().sum())
                .distinct()
                .count();
    }

    private static int countDiverged(List<SimNode> running) {
        Set<EntryId> differing = new TreeSet<>();
        for (SimNode node : running) {
            Map<EntryId, Entry> ours = running.get(0).core().state().entries();
            Map<EntryId, Entry> theirs = node.core().state().entries();
            addUnmatched(ours, theirs, differing);
            addUnmatched(theirs, ours, differing);
        }
        return differing.size();
    }

    private static void addUnmatched(Map<EntryId, Entry> one, Map<EntryId, Entry> other, Set<EntryId> differing) {
        one.forEach((id, entry) -> {
            if (id.kind() != StateKind.FACT && !entry.equals(other.get(id))) {
                differing.add(id);
            }
        });
    }

    void report(Measurements measured) {
        if (diverged < 0) {
            return;
        }
        measured.put("state-diverged", diverged);
        // States that are equal when an endless fault begins have not merged.
        if (mergedAt < 0 || (cluster.scenario.endlessFault().isPresent() && versions() > 1)) {
            measured.unfinished("state-merge", (cluster.now() - since) / 1e9, "and they differ to the end");
        } else {
            measured.finished("state-merge", (mergedAt - since) / 1e9);
        }
    }
}
