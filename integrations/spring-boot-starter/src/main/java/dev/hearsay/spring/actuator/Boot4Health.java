package dev.hearsay.spring.actuator;

import dev.hearsay.api.internal.RealMember;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** {@link NodeHealth} in the types of Boot 4. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnEnabledHealthIndicator("hearsay")
final class Boot4Health {
    @Bean
    @ConditionalOnMissingBean(name = "hearsayHealthIndicator")
    HealthIndicator hearsayHealthIndicator(RealMember member) {
        return () -> {
            NodeHealth node = NodeHealth.of(member.cluster());
            return Health.status(node.status()).withDetails(node.details()).build();
        };
    }
}
