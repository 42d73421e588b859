package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCache;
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
