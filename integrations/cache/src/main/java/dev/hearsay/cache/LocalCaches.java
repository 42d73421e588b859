package dev.hearsay.cache;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The caches of this instance, as the target of other instances' invalidations. Thread-safe. */
final class LocalCaches {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCaches.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Group group;
    private final long openedNanos;
    private final Map<Integer, List<Entries<?, ?>>> byDigest = new ConcurrentHashMap<>();
    private final RecentInvalidations recent = new RecentInvalidations();
    private final Map<ClearCause, Long> clears = new EnumMap<>(ClearCause.class);
    private final Map<ClearCause, Long> loggedNanos = new EnumMap<>(ClearCause.class);

    LocalCaches(Group group) {
        this.group = group;
        this.openedNanos = group.ticker().read();
    }

    /** Returns whether the caches were opened less than this time ago, by another instance's clock. */
    boolean areYoungerThan(long nanos) {
        return group.ticker().read() - openedNanos < nanos - Group.drift(nanos);
    }

    void add(Entries<?, ?> entries) {
        byDigest.computeIfAbsent(entries.nameDigest(), digest -> new CopyOnWriteArrayList<>())
                .add(entries);
    }

    RecentInvalidations recent() {
        return recent;
    }

    void apply(Invalidation invalidation) {
        recent.add(invalidation, null);
        byDigest.getOrDefault(invalidation.cache(), List.of())
                .forEach(entries -> entries.invalidate(invalidation.key()));
    }

    /** Clears all caches because of that member. */
    void clear(ClearCause cause, String member) {
        clear(cause, member, cache -> true);
    }

    /** Clears the caches whose names have a matching digest. A clear counts only if it drops a value. */
    synchronized void clear(ClearCause cause, String member, IntPredicate affected) {
        long dropped = drop(affected);
        if (dropped == 0) {
            return;
        }
        long count = clears.merge(cause, 1L, Long::sum);
        long now = group.ticker().read();
        Long logged = loggedNanos.get(cause);
        if (logged == null || now - logged >= LOG_INTERVAL_NANOS) {
            loggedNanos.put(cause, now);
            LOG.warn(
                    "Cache group {} cleared {} entries because {} (cause {}, {} so far)",
                    group.name(),
                    dropped,
                    cause.describe(member),
                    cause.text(),
                    count);
        }
    }

    synchronized long clears(ClearCause cause) {
        return clears.getOrDefault(cause, 0L);
    }

    void close() {
        drop(cache -> true);
    }

    private long drop(IntPredicate affected) {
        recent.addClear();
        long dropped = 0;
        for (List<Entries<?, ?>> caches : byDigest.values()) {
            for (Entries<?, ?> entries : caches) {
                if (affected.test(entries.nameDigest())) {
                    dropped += entries.estimatedSize();
                    entries.invalidate(Invalidation.ALL_KEYS);
                }
            }
        }
        return dropped;
    }
}
