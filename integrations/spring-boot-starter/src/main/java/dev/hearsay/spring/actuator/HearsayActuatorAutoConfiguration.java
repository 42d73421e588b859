package dev.hearsay.spring.actuator;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.metrics.ClusterMetrics;
import dev.hearsay.spring.ConditionalOnHearsay;
import dev.hearsay.spring.HearsayAutoConfiguration;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.PropertySource;

/** Adds health with its probes, the endpoint and metrics, as far as the application has their libraries. */
@AutoConfiguration(
        after = HearsayAutoConfiguration.class,
        beforeName = "org.springframework.boot.actuate.autoconfigure.availability.AvailabilityProbesAutoConfiguration")
@ConditionalOnHearsay
@ConditionalOnBean(Cluster.class)
@Import({Boot3Health.class, Boot4Health.class})
public final class HearsayActuatorAutoConfiguration {
    HearsayActuatorAutoConfiguration() {}

    /** Without the condition, this default would override one in the application's own {@code @PropertySource}. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = "management.endpoint.health.probes.enabled", matchIfMissing = true)
    @PropertySource("classpath:dev/hearsay/spring/actuator/probes.properties")
    static class Probes {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
    static class WithEndpoints {
        @Bean
        @ConditionalOnAvailableEndpoint
        HearsayEndpoint hearsayEndpoint(Cluster cluster) {
            return new HearsayEndpoint(cluster);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class WithMicrometer {
        @Bean
        @ConditionalOnMissingBean
        ClusterMetrics hearsayMetrics(Cluster cluster) {
            return new ClusterMetrics(cluster);
        }
    }
}
