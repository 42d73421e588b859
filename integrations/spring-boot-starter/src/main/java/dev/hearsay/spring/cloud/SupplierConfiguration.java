package dev.hearsay.spring.cloud;

import dev.hearsay.api.internal.RealMember;
import dev.hearsay.spring.join.FirstJoin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplierBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Part of the child context that Spring's load balancer makes for each service. */
final class SupplierConfiguration {
    private static final Logger log = LoggerFactory.getLogger(SupplierConfiguration.class);

    /** Tells Spring's {@code zone-preference} the member's zone, unless the application has set one. */
    SupplierConfiguration(RealMember member, ObjectProvider<LoadBalancerZoneConfig> zones, Environment environment) {
        zones.ifAvailable(config -> {
            if (!StringUtils.hasText(config.getZone())) {
                config.setZone(member.cluster().self().tags().get("zone"));
            }
        });
        String configuration = environment.getProperty("spring.cloud.loadbalancer.configurations", "default");
        if (!configuration.equalsIgnoreCase("default")
                && !environment.getProperty("hearsay.prefer", "none").equalsIgnoreCase("none")) {
            log.warn(
                    "The load balancer ignores hearsay.prefer with spring.cloud.loadbalancer.configurations={}",
                    configuration);
        }
    }

    /** A fallback, because Spring applies this and the application's default configuration in no fixed order. */
    @Bean
    @Fallback
    @ConditionalOnMissingBean
    @ConditionalOnProperty(
            name = "spring.cloud.loadbalancer.configurations",
            havingValue = "default",
            matchIfMissing = true)
    ServiceInstanceListSupplier hearsayInstanceSupplier(
            RealMember member, FirstJoin join, ConfigurableApplicationContext context) {
        ServiceInstanceListSupplierBuilder others = ServiceInstanceListSupplier.builder();
        if (context.getBeanProvider(ReactiveDiscoveryClient.class).getIfAvailable() != null) {
            others.withDiscoveryClient();
        } else {
            others.withBlockingDiscoveryClient();
        }
        if (context.getEnvironment().getProperty("spring.cloud.loadbalancer.cache.enabled", Boolean.class, false)) {
            others.withCaching();
        }
        return new CatalogSupplier(new Lookups(member.cluster().services(), join), others.build(context));
    }
}
