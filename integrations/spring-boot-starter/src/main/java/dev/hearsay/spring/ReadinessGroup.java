package dev.hearsay.spring;

import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ReflectionUtils;

/** What {@code /actuator/health/readiness} says. Boot 3 and 4 have the same methods for it, on different types. */
final class ReadinessGroup {
    private static final Logger log = LoggerFactory.getLogger(ReadinessGroup.class);
    private static final String ENDPOINT = "healthEndpoint";
    static final String GROUPS = "healthEndpointGroups";

    /** The statuses that Boot answers with 503 by default. */
    private static final Set<String> NOT_READY = Set.of("DOWN", "OUT_OF_SERVICE");

    /** A mapping of statuses to HTTP codes can make the two differ. */
    record Result(boolean statusIsUp, boolean probePasses) {
        static final Result UP = new Result(true, true);
        static final Result DOWN = new Result(false, false);
    }

    private final Object endpoint;

    /** Null if the application has its own groups under another name. */
    private final @Nullable Object groups;

    private ReadinessGroup(ApplicationContext context) {
        this.endpoint = context.getBean(ENDPOINT);
        this.groups = context.containsBean(GROUPS) ? context.getBean(GROUPS) : null;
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
            Object health = call(endpoint, "healthForPath", (Object) new String[] {"readiness"});
            if (health == null) {
                return Result.UP;
            }
            Object status = Objects.requireNonNull(call(health, "getStatus"));
            boolean up = !NOT_READY.contains(status.toString());
            Object group = groups == null ? null : among(groups);
            return new Result(up, group == null ? up : passes(group, status));
        } catch (RuntimeException e) {
            log.warn("An indicator of the readiness group has failed: {}", e.toString());
            return Result.DOWN;
        }
    }

    /** Returns whether the group answers that status with a code that Kubernetes counts as a success. */
    static boolean passes(Object group, Object status) {
        Object mapper = Objects.requireNonNull(call(group, "getHttpCodeStatusMapper"));
        return call(mapper, "getStatusCode", status) instanceof Integer code && code < 400;
    }

    /** Returns the readiness group among Boot's groups. */
    static @Nullable Object among(Object groups) {
        var get = Objects.requireNonNull(ReflectionUtils.findMethod(groups.getClass(), "get", String.class));
        ReflectionUtils.makeAccessible(get);
        return ReflectionUtils.invokeMethod(get, groups, "readiness");
    }

    private static @Nullable Object call(Object target, String name, Object... arguments) {
        var method =
                Objects.requireNonNull(ReflectionUtils.findMethod(target.getClass(), name, (Class<?>[]) null), name);
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, target, arguments);
    }
}
