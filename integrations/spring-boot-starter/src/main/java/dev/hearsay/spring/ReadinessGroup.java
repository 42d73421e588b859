package dev.hearsay.spring;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContext;

/** What {@code /actuator/health/readiness} says. {@link #of} also runs without Actuator, so no constant may have one of its types. */
final class ReadinessGroup {
    private static final Logger log = LoggerFactory.getLogger(ReadinessGroup.class);
    private static final String ENDPOINT = "healthEndpoint";
    static final String GROUPS = "healthEndpointGroups";
    static final String NAME = "readiness";

    /** A mapping of statuses to HTTP codes can make the two differ. */
    record Result(boolean statusIsUp, boolean probePasses) {
        static final Result UP = new Result(true, true);
        static final Result DOWN = new Result(false, false);
    }

    private final HealthEndpoint endpoint;

    /** Null if the application has its own groups under another name. */
    private final @Nullable HealthEndpointGroups groups;

    private ReadinessGroup(ApplicationContext context) {
        this.endpoint = context.getBean(ENDPOINT, HealthEndpoint.class);
        this.groups = context.containsBean(GROUPS) ? context.getBean(GROUPS, HealthEndpointGroups.class) : null;
    }

    /** Returns null unless the application has configured the group. Boot's own group has only the readiness state. */
    static @Nullable ReadinessGroup of(ApplicationContext context) {
        boolean configured = Binder.get(context.getEnvironment())
                .bind("management.endpoint.health.group.readiness", Bindable.mapOf(String.class, Object.class))
                .isBound();
        return configured && context.containsBean(ENDPOINT) ? new ReadinessGroup(context) : null;
    }

    /** Runs the group's indicators, which may block. */
    Result check() {
        try {
            HealthDescriptor health = endpoint.healthForPath(NAME);
            if (health == null) {
                return Result.UP;
            }
            Status status = health.getStatus();
            // Boot answers these two with 503 by default.
            boolean up = !status.equals(Status.DOWN) && !status.equals(Status.OUT_OF_SERVICE);
            HealthEndpointGroup group = groups == null ? null : groups.get(NAME);
            return new Result(up, group == null ? up : passes(group, status));
        } catch (RuntimeException e) {
            log.warn("An indicator of the readiness group has failed: {}", e.toString());
            return Result.DOWN;
        }
    }

    /** Returns whether the group answers that status with a code that Kubernetes counts as a success. */
    static boolean passes(HealthEndpointGroup group, Status status) {
        return group.getHttpCodeStatusMapper().getStatusCode(status) < 400;
    }
}
