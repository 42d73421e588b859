package dev.hearsay.spring.actuator;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Condition;
import java.util.List;
import java.util.Map;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** A node is up while it runs. Being alone is a detail: a probe that failed on it would restart healthy instances. */
record NodeHealth(Cluster cluster) implements HealthIndicator {
    @Override
    public Health health() {
        Health.Builder health = Health.up()
                .withDetail("name", cluster.self().name())
                .withDetail("conditions", conditions())
                .withDetail("phase", phase());
        if (cluster.closed().isDone()) {
            return health.down().build();
        }
        long live = cluster.members().stream()
                .filter(member -> member.status().live())
                .count();
        return health.withDetail("liveMembers", live)
                .withDetail("reach", cluster.stats().getOrDefault("hearsay.reach", "unknown"))
                .build();
    }

    private String phase() {
        try {
            return cluster.lifecycle().phase().label();
        } catch (UnsupportedOperationException wrapper) {
            return "unknown";
        }
    }

    private List<Map<String, Object>> conditions() {
        try {
            return cluster.conditions().current().stream().map(Condition::toMap).toList();
        } catch (UnsupportedOperationException e) {
            // The application's own bean may wrap the node.
            return List.of();
        }
    }
}
