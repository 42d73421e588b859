package dev.hearsay.spring.cloud;

import dev.hearsay.api.Cluster;
import dev.hearsay.spring.join.FirstJoin;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;

/** Part of the child context that Spring's load balancer makes for each service. */
final class SupplierConfiguration {
    /** A fallback, because Spring applies this and the application's default configuration in no fixed order. */
    @Bean
    @Fallback
    @ConditionalOnMissingBean
    @ConditionalOnProperty(
            name = "spring.cloud.loadbalancer.configurations",
            havingValue = "default",
            matchIfMissing = true)
    ServiceInstanceListSupplier hearsayInstanceSupplier(
            Cluster cluster, FirstJoin join, ConfigurableApplicationContext context) {
        ServiceInstanceListSupplierBuilder others = ServiceInstanceListSupplier.builder();
        if (context.getBeanProvider(ReactiveDiscoveryClient.class).getIfAvailable() != null) {
            others.withDiscoveryClient();
        } else {
            others.withBlockingDiscoveryClient();
        }
        if (context.getEnvironment().getProperty("spring.cloud.loadbalancer.cache.enabled", Boolean.class, false)) {
            others.withCaching();
        }
        return new CatalogSupplier(new Lookups(cluster.services(), join), others.build(context));
    }
}
