package dev.hearsay.cache.spring;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hearsay.api.Cluster;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Covers the applications whose caches are not Hearsay's. */
@AutoConfiguration(
        after = HearsayCacheAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration",
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration"
        })
@ConditionalOnBean(CacheAspectSupport.class)
@Lazy(false)
final class LocalCacheAutoConfiguration {
    /** {@code spring.cache.type=caffeine} is what an application has left over when it moves here. */
    LocalCacheAutoConfiguration(Environment environment, ListableBeanFactory beans) {
        String type = environment.getProperty("spring.cache.type", "none");
        if (!type.strip().equalsIgnoreCase("none")
                && environment.getProperty("hearsay.cache.enabled", Boolean.class, true)
                && beans.getBeanNamesForType(Cluster.class, true, false).length > 0
                && beans.getBeanNamesForType(HearsayCacheManager.class, true, false).length == 0) {
            LoggerFactory.getLogger(LocalCacheAutoConfiguration.class)
                    .warn(
                            "spring.cache.type={} turns Hearsay's caches off: it sends no eviction to other instances."
                                    + " Remove the property, or set hearsay.cache.enabled=false",
                            type);
        }
    }

    /** Boot 4 makes no cache manager without its cache module, which an application with Hearsay's caches does not need. */
    @Bean
    @ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
    @ConditionalOnExpression("!environment.containsProperty('spring.cache.type')")
    CacheManager cacheManager(Environment environment) {
        CacheProperties properties = Binder.get(environment).bindOrCreate("hearsay.cache", CacheProperties.class);
        CacheManager manager = new ConcurrentMapCacheManager() {
            @Override
            protected Cache createConcurrentMapCache(String name) {
                return new ConcurrentMapCache(
                        name,
                        Caffeine.from(properties.specOf(name, environment))
                                .build()
                                .asMap(),
                        true);
            }
        };
        CacheProperties.names(environment).forEach(manager::getCache);
        return manager;
    }
}
