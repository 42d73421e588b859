package dev.hearsay.cache.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.RealMember;
import dev.hearsay.cache.ClusterCaches;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Makes a {@link HearsayCacheManager} for an application that has {@code @EnableCaching} and a {@link Cluster}, unless
 * it defines a cache manager or sets {@code spring.cache.type}.
 */
@AutoConfiguration(
        afterName = "dev.hearsay.spring.HearsayAutoConfiguration",
        beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnBean({Cluster.class, CacheAspectSupport.class})
@ConditionalOnMissingBean(CacheManager.class)
@ConditionalOnExpression(
        "!environment.containsProperty('spring.cache.type') and environment.getProperty('hearsay.cache.enabled', T(Boolean), true)")
@EnableConfigurationProperties(CacheProperties.class)
public final class HearsayCacheAutoConfiguration {
    HearsayCacheAutoConfiguration() {}

    @Bean
    HearsayCacheManager cacheManager(
            Cluster bean,
            ObjectProvider<RealMember> member,
            CacheProperties properties,
            Environment environment,
            ObjectProvider<HearsayCacheCustomizer> customizers) {
        Cluster cluster = member.getIfAvailable(() -> () -> bean).cluster();
        ClusterCaches.Builder builder = ClusterCaches.builder(cluster);
        properties.applyTo(builder, environment);
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        HearsayCacheManager manager = properties.confirm()
                ? HearsayCacheManager.startConfirming(builder, properties.confirmTimeout())
                : HearsayCacheManager.startUnconfirmed(builder);
        CacheProperties.names(environment).forEach(manager::getCache);
        return manager;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class WithMicrometer {
        @Bean
        MeterBinder hearsayCacheMeters(ObjectProvider<HearsayCacheManager> managers) {
            return registry -> managers.ifUnique(manager -> CacheMeters.bindAll(manager, registry));
        }
    }
}
