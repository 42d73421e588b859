package dev.hearsay.cache;

import dev.hearsay.api.QuarantinedEntry;
import dev.hearsay.api.StateType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the instances whose heartbeats this node refuses because their wall clock is ahead of its own. Such an instance
 * would otherwise look like a member without caches. Not thread-safe.
 */
final class ClockWatch {
    private final Group group;
    /** By member, when a heartbeat was last refused. */
    private final Map<String, Long> refusedNanos = new TreeMap<>();

    private Set<QuarantinedEntry> seen = Set.of();
    private long refusals;

    ClockWatch(Group group) {
        this.group = group;
    }

    /**
     * Takes the node's latest refusals, the oldest first. A refusal is new if it looks new, or if the node's count says so:
     * while a clock that was set back catches up with its stamps, all its heartbeats look alike.
     */
    void onQuarantine(List<QuarantinedEntry> entries, long now) {
        long before = refusals;
        if (!entries.isEmpty()) {
            refusals = Long.parseLong(group.cluster().state().stats().getOrDefault("quarantined", "0"));
        }
        for (int i = 0; i < entries.size(); i++) {
            QuarantinedEntry entry = entries.get(i);
            boolean counted = entries.size() - i <= refusals - before;
            if (entry.type().equals(StateType.FACT.text())
                    && entry.key().text().equals(group.factKey())
                    && entry.reason().contains("ahead")
                    && (counted || !seen.contains(entry))) {
                refusedNanos.put(entry.collection(), now);
            }
        }
        seen = new HashSet<>(entries);
    }

    /** Records that a heartbeat of the member was accepted, and returns whether its heartbeats were refused until now. */
    boolean forget(String member) {
        return refusedNanos.remove(member) != null;
    }

    /** Returns the sorted names of the members whose heartbeats are refused, until they are given up. */
    List<String> refused(long now) {
        refusedNanos.values().removeIf(nanos -> now - nanos >= group.giveUpNanos());
        return List.copyOf(refusedNanos.keySet());
    }
}
