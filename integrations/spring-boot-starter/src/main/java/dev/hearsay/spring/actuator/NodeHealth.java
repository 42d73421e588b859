package dev.hearsay.spring.actuator;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Condition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A node is up while it runs. Being alone is a detail: a probe that failed on it would restart healthy instances. */
record NodeHealth(String status, Map<String, Object> details) {
    static NodeHealth of(Cluster cluster) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("name", cluster.self().name());
        details.put("conditions", conditions(cluster));
        addPhase(cluster, details);
        if (cluster.closed().isDone()) {
            return new NodeHealth("DOWN", details);
        }
        details.put(
                "liveMembers",
                cluster.members().stream()
                        .filter(member -> member.status().live())
                        .count());
        details.put("reach", cluster.stats().getOrDefault("hearsay.reach", "unknown"));
        return new NodeHealth("UP", details);
    }

    private static void addPhase(Cluster cluster, Map<String, Object> details) {
        try {
            details.put("phase", cluster.lifecycle().phase().label());
        } catch (UnsupportedOperationException wrapper) {
            details.put("phase", "unknown");
        }
    }

    private static List<Map<String, Object>> conditions(Cluster cluster) {
        try {
            return cluster.conditions().current().stream().map(Condition::toMap).toList();
        } catch (UnsupportedOperationException e) {
            // The application's own bean may wrap the node.
            return List.of();
        }
    }
}
