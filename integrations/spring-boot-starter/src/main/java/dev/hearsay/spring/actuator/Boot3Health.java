package dev.hearsay.spring.actuator;

import dev.hearsay.api.Cluster;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** {@link NodeHealth} in the types of Boot 3. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnEnabledHealthIndicator("hearsay")
final class Boot3Health {
    @Bean
    @ConditionalOnMissingBean(name = "hearsayHealthIndicator")
    HealthIndicator hearsayHealthIndicator(Cluster cluster) {
        return () -> {
            NodeHealth node = NodeHealth.of(cluster);
            return Health.status(node.status()).withDetails(node.details()).build();
        };
    }
}
