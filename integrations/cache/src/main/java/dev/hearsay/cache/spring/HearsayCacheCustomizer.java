package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCaches;

/** A bean that adjusts the auto-configured caches, for example to name the identity of a key type. */
@FunctionalInterface
public interface HearsayCacheCustomizer {
    /** Called once, after the properties have been applied. */
    void customize(ClusterCaches.Builder builder);
}
