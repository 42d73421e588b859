package dev.hearsay.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The invalidations to repeat, because a commit that has failed for its caller may still take effect. Thread-safe. */
final class UnknownCommits {
    /** Further keys are repeated as clears of their caches. */
    private static final int MAX_KEYS = 1024;

    private final Group group;
    private final Map<Invalidation, Long> failedNanos = new LinkedHashMap<>();
    private long repeatedNanos;

    UnknownCommits(Group group) {
        this.group = group;
        this.repeatedNanos = group.ticker().read();
    }

    synchronized void add(Invalidation key) {
        boolean fits = failedNanos.size() < MAX_KEYS || failedNanos.containsKey(key);
        failedNanos.put(
                fits ? key : new Invalidation(key.cache(), Invalidation.ALL_KEYS),
                group.ticker().read());
    }

    /** Call it in each heartbeat interval. Returns each key once in a staleness bound, until it is given up. */
    synchronized List<Invalidation> takeDue() {
        long now = group.ticker().read();
        if (now - repeatedNanos < group.stalenessNanos() - group.heartbeatNanos()) {
            return List.of();
        }
        repeatedNanos = now;
        List<Invalidation> due = List.copyOf(failedNanos.keySet());
        failedNanos.values().removeIf(failed -> now - failed >= group.giveUpNanos());
        return due;
    }
}
