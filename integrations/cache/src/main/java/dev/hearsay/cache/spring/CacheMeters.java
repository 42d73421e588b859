package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClearCause;
import dev.hearsay.cache.ClusterCache;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;

/** Micrometer's {@code cache.*} meters of one cache, with the tags that Boot gives those of its own caches. */
final class CacheMeters extends CacheMeterBinder<ClusterCache<?, ?>> {
    private final ClusterCache<?, ?> cache;

    CacheMeters(String name, ClusterCache<?, ?> cache) {
        super(cache, name, Tags.of("cache.manager", "cacheManager", "name", name));
        this.cache = cache;
    }

    /** Binds the meters of the manager, and of its present and future caches. */
    static void bindAll(HearsayCacheManager manager, MeterRegistry registry) {
        manager.forEachCache(name -> new CacheMeters(name, manager.caches().cache(name)).bindTo(registry));
        for (ClearCause cause : ClearCause.values()) {
            FunctionCounter.builder("hearsay.cache.clears", manager.caches(), caches -> caches.clears(cause))
                    .description("Times that cached values were dropped because invalidations may have been missed")
                    .tag("cause", cause.text())
                    .register(registry);
        }
        FunctionCounter.builder("hearsay.cache.unconfirmed", manager, HearsayCacheManager::unconfirmedWrites)
                .description("Writes and transactions that ended without the confirmation of all live instances")
                .register(registry);
    }

    @Override
    protected Long size() {
        return cache.estimatedSize();
    }

    @Override
    protected long hitCount() {
        return cache.stats().hitCount();
    }

    @Override
    protected Long missCount() {
        return cache.stats().missCount();
    }

    @Override
    protected Long evictionCount() {
        return cache.stats().evictionCount();
    }

    @Override
    protected long putCount() {
        return cache.stats().loadCount();
    }

    @Override
    protected void bindImplementationSpecificMetrics(MeterRegistry registry) {}
}
