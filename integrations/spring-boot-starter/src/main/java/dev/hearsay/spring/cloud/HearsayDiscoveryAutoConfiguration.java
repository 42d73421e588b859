package dev.hearsay.spring.cloud;

import dev.hearsay.api.internal.RealMember;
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
@ConditionalOnBean(RealMember.class)
@ConditionalOnDiscoveryEnabled
public final class HearsayDiscoveryAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBlockingDiscoveryEnabled
    static class Blocking {
        @Bean
        DiscoveryClient hearsayDiscoveryClient(RealMember member, FirstJoin join) {
            return new HearsayDiscoveryClient(new Lookups(member.cluster().services(), join));
        }
    }

    @Bean
    @ConditionalOnMissingClass("org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier")
    MissingLoadBalancer hearsayMissingLoadBalancer(ConfigurableApplicationContext context) {
        return new MissingLoadBalancer(context);
    }

    @Bean
    CatalogEvents hearsayCatalogEvents(RealMember member, ConfigurableApplicationContext context) {
        return new CatalogEvents(member.cluster(), context);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnReactiveDiscoveryEnabled
    static class Reactive {
        @Bean
        ReactiveDiscoveryClient hearsayReactiveDiscoveryClient(RealMember member, FirstJoin join) {
            return new HearsayReactiveDiscoveryClient(
                    new Lookups(member.cluster().services(), join));
        }
    }
}
