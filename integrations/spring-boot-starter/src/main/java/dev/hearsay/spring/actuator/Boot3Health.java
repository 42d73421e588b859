package dev.hearsay.spring.actuator;

import dev.hearsay.api.internal.RealMember;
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
    HealthIndicator hearsayHealthIndicator(RealMember member) {
        return () -> {
            NodeHealth node = NodeHealth.of(member.cluster());
            return Health.status(node.status()).withDetails(node.details()).build();
        };
    }
}
