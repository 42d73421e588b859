package dev.hearsay.cache;

import java.util.Collection;

/**
 * Keeps the staleness bound while this instance does not know whom to wait for: its member is not ready, or is still alone
 * although its state file names other instances. Only a read clears the caches, so values that were loaded before a slow
 * join can stay. {@link #isOverdue} may be called on any thread, and the other methods need the lock of {@link Freshness}.
 */
final class Startup {
    private final Group group;
    private final LocalCaches caches;
    private boolean hadCompany;
    private volatile boolean searching;
    private volatile long clearedNanos;

    Startup(Group group, LocalCaches caches) {
        this.group = group;
        this.caches = caches;
        this.clearedNanos = group.ticker().read();
    }

    /** Notes whether the member was ready before the peers' heartbeats were read. */
    void review(boolean ready, Collection<Peer> peers) {
        hadCompany = hadCompany
                || group.cluster().members().stream()
                                .filter(each -> each.status().live())
                                .count()
                        > 1;
        boolean expectsPeers = !hadCompany
                && caches.areYoungerThan(group.giveUpNanos())
                && peers.stream().anyMatch(Peer::isUnmet);
        searching = !ready || expectsPeers;
    }

    boolean isOverdue() {
        return searching && group.ticker().read() - clearedNanos >= group.stalenessNanos();
    }

    void clearIfOverdue() {
        if (isOverdue()) {
            long now = group.ticker().read();
            caches.clear(ClearCause.STARTUP, group.cluster().self().name());
            clearedNanos = now;
        }
    }
}
