package dev.hearsay.agent.remote;

import dev.hearsay.api.service.ServiceInstance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a service that was added, changed or removed.
 *
 * @param instance as it is, or as it was before its removal
 * @param previous what a changed instance was; else null
 */
public record InstanceChange(
        ServiceInstance instance, @Nullable ServiceInstance previous, boolean removed) {
    /** Compares two listings of one service. Removals come last. */
    public static List<InstanceChange> between(List<ServiceInstance> before, List<ServiceInstance> now) {
        Map<List<String>, ServiceInstance> rest = new LinkedHashMap<>();
        before.forEach(instance -> rest.put(key(instance), instance));
        List<InstanceChange> changes = new ArrayList<>();
        for (ServiceInstance instance : now) {
            ServiceInstance previous = rest.remove(key(instance));
            if (!instance.equals(previous)) {
                changes.add(new InstanceChange(instance, previous, false));
            }
        }
        rest.values().forEach(instance -> changes.add(new InstanceChange(instance, null, true)));
        return changes;
    }

    private static List<String> key(ServiceInstance instance) {
        return List.of(instance.member(), instance.service().id());
    }
}
