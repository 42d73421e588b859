package dev.hearsay.cache.spring;

import com.github.benmanes.caffeine.cache.Caffeine;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.SpringBootVersion;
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
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Covers the applications whose caches are not Hearsay's, or not all of them. */
@AutoConfiguration(
        after = HearsayCacheAutoConfiguration.class,
        afterName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnBean(CacheAspectSupport.class)
@Lazy(false)
final class LocalCacheAutoConfiguration {
    /**
     * Fails the start on Boot 3 before any bean is created, because the local caches below would replace its manager, even one for
     * Redis. An application without {@code @EnableCaching} uses none of this package, and may have any version.
     */
    @Bean
    static BeanFactoryPostProcessor hearsayCacheBootVersionCheck() {
        return _ -> {
            String version = SpringBootVersion.getVersion();
            if (version.startsWith("3.")) {
                throw new IllegalStateException(
                        "hearsay-cache needs Spring Boot 4 for @EnableCaching, but the application has " + version
                                + ". Upgrade Spring Boot");
            }
        };
    }

    @Bean
    static Leftovers hearsayCacheLeftovers(ApplicationContext context) {
        return new Leftovers(context);
    }

    /** Boot makes no cache manager without its cache module, which an application with Hearsay's caches does not need. */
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
