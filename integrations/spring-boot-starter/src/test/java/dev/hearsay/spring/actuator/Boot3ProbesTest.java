package dev.hearsay.spring.actuator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.spring.Contexts;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.autoconfigure.availability.AvailabilityHealthContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.availability.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.health.HealthContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.health.HealthEndpointAutoConfiguration;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.actuate.health.HealthEndpointGroups;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class Boot3ProbesTest {
    private final ApplicationContextRunner runner = Contexts.runner(
                    HearsayActuatorAutoConfiguration.class,
                    AvailabilityHealthContributorAutoConfiguration.class,
                    AvailabilityProbesAutoConfiguration.class,
                    HealthContributorAutoConfiguration.class,
                    HealthEndpointAutoConfiguration.class)
            .withPropertyValues("spring.main.cloud-platform=none", "management.endpoints.web.exposure.include=health");

    @ParameterizedTest
    @CsvSource({
        "spring.main.cloud-platform=none, UP",
        "spring.main.cloud-platform=kubernetes, OUT_OF_SERVICE",
        "management.endpoint.health.probes.enabled=true, OUT_OF_SERVICE",
        "management.health.readinessstate.enabled=true, OUT_OF_SERVICE"
    })
    void healthFollowsReadinessOnlyWhereBootWouldHaveItSo(String property, String status) {
        runner.withPropertyValues(property).run(context -> {
            AvailabilityChangeEvent.publish(context, this, LivenessState.CORRECT);
            AvailabilityChangeEvent.publish(context, this, ReadinessState.REFUSING_TRAFFIC);
            HealthEndpoint endpoint = context.getBean(HealthEndpoint.class);
            assertEquals(status, endpoint.health().getStatus().getCode());
            assertEquals(
                    Status.OUT_OF_SERVICE, endpoint.healthForPath("readiness").getStatus());
            assertEquals(Status.UP, endpoint.healthForPath("liveness").getStatus());
        });
    }

    @Test
    void healthListsNoGroups() {
        runner.run(context -> assertEquals(
                Set.of(), context.getBean(HealthEndpointGroups.class).getNames()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"management.endpoint.health.probes.enabled", "management.health.probes.enabled"})
    void probesCanBeTurnedOff(String property) {
        runner.withPropertyValues(property + "=false")
                .run(context -> assertNull(context.getBean(HealthEndpoint.class).healthForPath("readiness")));
    }
}
