package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCaches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Notices if a load itself changes rows that no commit saves, which the check at its begin cannot see. A session that is
 * older than the load is compared at the load's end, and one within it at the end of its read-only transaction.
 */
final class WatchedLoad {
    private static final ThreadLocal<List<WatchedLoad>> OPEN = ThreadLocal.withInitial(ArrayList::new);
    private static final AtomicBoolean LOGGED = new AtomicBoolean();

    private final List<Object> olderSessions;
    private final boolean checksOlder;
    private volatile boolean changed;

    /** Begins to watch this thread, which must call {@link #end}. */
    WatchedLoad(ClusterCaches caches) {
        olderSessions = Transactions.sessions();
        checksOlder = !olderSessions.isEmpty() && !Transactions.canWrite(caches);
        OPEN.get().add(this);
    }

    /** Call it while the transaction still has its session. */
    static void onReadOnlyTransactionEnding() {
        List<WatchedLoad> open = OPEN.get();
        for (Object session : open.isEmpty() ? List.of() : Transactions.sessions()) {
            List<WatchedLoad> around = open.stream()
                    .filter(load -> !load.olderSessions.contains(session))
                    .toList();
            if (!around.isEmpty() && HibernateSessions.hasUnsavedChanges(session)) {
                around.forEach(load -> load.changed = true);
            }
        }
    }

    /** Returns whether the value may be stored. Another thread only learns what is known so far. */
    boolean end() {
        if (OPEN.get().remove(this) && checksOlder && !changed) {
            changed = olderSessions.stream().anyMatch(HibernateSessions::hasUnsavedChanges);
        }
        if (changed && !LOGGED.getAndSet(true)) {
            LoggerFactory.getLogger(WatchedLoad.class)
                    .warn(
                            "A value is not cached, because its load leaves Hibernate rows that may have unsaved changes. An"
                                    + " attribute without equals can look changed too. This is logged once");
        }
        return !changed;
    }
}
