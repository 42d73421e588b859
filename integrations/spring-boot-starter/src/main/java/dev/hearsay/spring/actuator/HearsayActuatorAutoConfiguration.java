package dev.hearsay.spring.actuator;

import dev.hearsay.api.internal.RealMember;
import dev.hearsay.api.metrics.ClusterMetrics;
import dev.hearsay.spring.ConditionalOnHearsay;
import dev.hearsay.spring.HearsayAutoConfiguration;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds health, the endpoint and metrics, as far as the application has their libraries. */
@AutoConfiguration(after = HearsayAutoConfiguration.class)
@ConditionalOnHearsay
@ConditionalOnBean(RealMember.class)
public final class HearsayActuatorAutoConfiguration {
    HearsayActuatorAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnEnabledHealthIndicator("hearsay")
    static class WithHealth {
        @Bean
        @ConditionalOnMissingBean(name = "hearsayHealthIndicator")
        HealthIndicator hearsayHealthIndicator(RealMember member) {
            return new NodeHealth(member.cluster());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class WithEndpoints {
        @Bean
        @ConditionalOnAvailableEndpoint
        HearsayEndpoint hearsayEndpoint(RealMember member) {
            return new HearsayEndpoint(member.cluster());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class WithMicrometer {
        @Bean
        @ConditionalOnMissingBean
        ClusterMetrics hearsayMetrics(RealMember member) {
            return new ClusterMetrics(member.cluster());
        }
    }
}
