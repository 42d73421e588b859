package dev.hearsay.spring.cloud;

import dev.hearsay.api.Cluster;
import dev.hearsay.spring.ConditionalOnHearsay;
import dev.hearsay.spring.HearsayAutoConfiguration;
import dev.hearsay.spring.join.FirstJoin;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds the discovery clients, if the application has Spring Cloud. */
@AutoConfiguration(
        after = HearsayAutoConfiguration.class,
        beforeName = {
            "org.springframework.cloud.client.CommonsClientAutoConfiguration",
            "org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration"
        })
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnHearsay
@ConditionalOnBean(Cluster.class)
@ConditionalOnDiscoveryEnabled
public final class HearsayDiscoveryAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBlockingDiscoveryEnabled
    static class Blocking {
        @Bean
        DiscoveryClient hearsayDiscoveryClient(Cluster cluster, FirstJoin join) {
            return new HearsayDiscoveryClient(new Lookups(cluster.services(), join));
        }
    }

    @Bean
    @ConditionalOnMissingClass("org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier")
    MissingLoadBalancer hearsayMissingLoadBalancer(ConfigurableApplicationContext context) {
        return new MissingLoadBalancer(context);
    }

    @Bean
    CatalogEvents hearsayCatalogEvents(Cluster cluster, ConfigurableApplicationContext context) {
        return new CatalogEvents(cluster, context);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnReactiveDiscoveryEnabled
    static class Reactive {
        @Bean
        ReactiveDiscoveryClient hearsayReactiveDiscoveryClient(Cluster cluster, FirstJoin join) {
            return new HearsayReactiveDiscoveryClient(new Lookups(cluster.services(), join));
        }
    }
}
