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

    /** The statuses that Boot answers with 503 by default. */
    private static final Set<String> NOT_READY = Set.of("DOWN", "OUT_OF_SERVICE");

    private final Object endpoint;

    private ReadinessGroup(Object endpoint) {
        this.endpoint = endpoint;
    }

    /** Returns null unless the application has configured the group. Boot's own group has only the readiness state. */
    static @Nullable ReadinessGroup of(ApplicationContext context) {
        boolean configured = Binder.get(context.getEnvironment())
                .bind("management.endpoint.health.group.readiness", Bindable.mapOf(String.class, Object.class))
                .isBound();
        return configured && context.containsBean(ENDPOINT) ? new ReadinessGroup(context.getBean(ENDPOINT)) : null;
    }

    /** Runs the group's indicators, which may block. */
    boolean isUp() {
        try {
            Object health = call(endpoint, "healthForPath", (Object) new String[] {"readiness"});
            return health == null || isUp(call(health, "getStatus"));
        } catch (RuntimeException e) {
            log.warn("An indicator of the readiness group has failed: {}", e.toString());
            return false;
        }
    }

    static boolean isUp(@Nullable Object status) {
        return !NOT_READY.contains(String.valueOf(status));
    }

    /** Returns whether that is the readiness group among Boot's groups. */
    static boolean is(Object group, Object groups) {
        var get = Objects.requireNonNull(ReflectionUtils.findMethod(groups.getClass(), "get", String.class));
        ReflectionUtils.makeAccessible(get);
        return group.equals(ReflectionUtils.invokeMethod(get, groups, "readiness"));
    }

    private static @Nullable Object call(Object target, String name, Object... arguments) {
        var method =
                Objects.requireNonNull(ReflectionUtils.findMethod(target.getClass(), name, (Class<?>[]) null), name);
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, target, arguments);
    }
}
