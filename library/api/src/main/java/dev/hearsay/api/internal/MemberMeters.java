package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberEvent;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Counts members by status, and the events about members by kind. */
public final class MemberMeters {
    private MemberMeters() {}

    public static void register(MeterRegistry registry, Cluster cluster) {
        for (ClusterMember.Status status : ClusterMember.Status.values()) {
            Gauge.builder("hearsay.members", cluster, from -> count(from, status))
                    .description("Members by status, as this member sees them")
                    .tag("status", status.text())
                    .register(registry);
        }
        Map<MemberEvent.Kind, Counter> events = new EnumMap<>(MemberEvent.Kind.class);
        for (MemberEvent.Kind kind : MemberEvent.Kind.values()) {
            events.put(
                    kind,
                    Counter.builder("hearsay.member.events")
                            .description("Member events that this member received")
                            .tag("kind", kind.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        // Lasts as long as the node.
        cluster.listen(event -> {
            Counter counter = events.get(event.kind());
            if (counter != null) {
                counter.increment();
            }
        });
    }

    private static double count(Cluster cluster, ClusterMember.Status status) {
        return cluster.members().stream().filter(m -> m.status() == status).count();
    }
}
