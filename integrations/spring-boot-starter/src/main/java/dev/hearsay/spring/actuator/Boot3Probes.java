package dev.hearsay.spring.actuator;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.actuate.autoconfigure.availability.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.actuate.availability.LivenessStateHealthIndicator;
import org.springframework.boot.actuate.availability.ReadinessStateHealthIndicator;
import org.springframework.boot.actuate.health.HealthEndpointGroups;
import org.springframework.boot.actuate.health.HealthEndpointGroupsPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Adds the paths for liveness and readiness where Boot 3 has none, as outside Kubernetes. Unlike Boot's own switch, it
 * does not change {@code /actuator/health}, whose 503 could make a supervisor restart a healthy process.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({AvailabilityProbesAutoConfiguration.class, HealthEndpointGroups.class})
@ConditionalOnBean({HealthEndpointGroups.class, ApplicationAvailability.class})
@ConditionalOnMissingBean(AvailabilityProbesAutoConfiguration.class)
@ConditionalOnProperty(
        name = {"management.endpoint.health.probes.enabled", "management.health.probes.enabled"},
        matchIfMissing = true)
final class Boot3Probes {
    /** The indicators that the application has not asked for. */
    private final Set<String> added = ConcurrentHashMap.newKeySet();

    @Bean
    @ConditionalOnMissingBean(name = "livenessStateHealthIndicator")
    LivenessStateHealthIndicator livenessStateHealthIndicator(ApplicationAvailability availability) {
        added.add("livenessState");
        return new LivenessStateHealthIndicator(availability);
    }

    @Bean
    @ConditionalOnMissingBean(name = "readinessStateHealthIndicator")
    ReadinessStateHealthIndicator readinessStateHealthIndicator(ApplicationAvailability availability) {
        added.add("readinessState");
        return new ReadinessStateHealthIndicator(availability);
    }

    @Bean
    HealthEndpointGroupsPostProcessor hearsayProbes(Environment environment) {
        HealthEndpointGroupsPostProcessor probes = new AvailabilityProbesAutoConfiguration()
                .availabilityProbesHealthEndpointGroupsPostProcessor(environment);
        return groups -> {
            Object primary = intercept(
                    groups.getPrimary(),
                    call -> call.getMethod().getName().equals("isMember")
                                    && added.contains(String.valueOf(call.getArguments()[0]))
                            ? false
                            : call.proceed());
            return (HealthEndpointGroups)
                    intercept(probes.postProcessHealthEndpointGroups(groups), call -> switch (call.getMethod()
                            .getName()) {
                        case "getPrimary" -> primary;
                        // The body of /actuator/health lists these.
                        case "getNames" -> groups.getNames();
                        default -> call.proceed();
                    });
        };
    }

    /** A proxy keeps all interfaces of its target, which differ between Boot's releases. */
    private static Object intercept(Object target, MethodInterceptor interceptor) {
        ProxyFactory factory = new ProxyFactory(target);
        factory.addAdvice(interceptor);
        return factory.getProxy(target.getClass().getClassLoader());
    }
}
