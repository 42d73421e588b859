package dev.hearsay.cache;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The caches of this instance, as the target of other instances' invalidations. Thread-safe. */
final class LocalCaches {
    private final Map<Integer, List<Entries<?, ?>>> byDigest = new ConcurrentHashMap<>();

    void add(Entries<?, ?> entries) {
        byDigest.computeIfAbsent(entries.nameDigest(), digest -> new CopyOnWriteArrayList<>())
                .add(entries);
    }

    void apply(Invalidation invalidation) {
        byDigest.getOrDefault(invalidation.cache(), List.of())
                .forEach(entries -> entries.invalidate(invalidation.key()));
    }

    void clear() {
        byDigest.keySet().forEach(cache -> apply(new Invalidation(cache, Invalidation.ALL_KEYS)));
    }
}
