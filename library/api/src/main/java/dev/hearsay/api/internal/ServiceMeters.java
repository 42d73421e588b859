package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Counts services and instances. No label has a name: their number has no bound, and the probe address shows metrics without a token. */
public final class ServiceMeters {
    private ServiceMeters() {}

    public static void register(MeterRegistry registry, Cluster cluster) {
        Gauge.builder(
                        "hearsay.services",
                        orUnknown(() -> cluster.services().names().size()))
                .description("Services that have an instance")
                .register(registry);
        Gauge.builder("hearsay.services.down", orUnknown(() -> down(cluster.services())))
                .description("Services whose instances are all critical")
                .register(registry);
        for (HealthStatus status : HealthStatus.values()) {
            Gauge.builder("hearsay.service.instances", orUnknown(() -> count(all(cluster.services()), status)))
                    .description("Instances on all members by status, as this member sees them")
                    .tag("status", status.text())
                    .register(registry);
            Gauge.builder("hearsay.service.local.instances", () -> count(local(cluster), status))
                    .description("Instances on this member by status")
                    .tag("status", status.text())
                    .register(registry);
        }
    }

    /** A member without the catalog has no figure. Zero would fire alerts. */
    private static Supplier<Number> orUnknown(Supplier<Number> figure) {
        return () -> {
            try {
                return figure.get();
            } catch (HearsayStateException noCatalog) {
                return Double.NaN;
            }
        };
    }

    /** Last known instances do not count, because their hosts may have died. */
    private static long down(Services services) {
        return services.names().stream()
                .filter(name ->
                        services.allInstances(name).stream().allMatch(each -> each.status() == HealthStatus.CRITICAL))
                .count();
    }

    private static Stream<ServiceInstance> all(Services services) {
        return services.names().stream().flatMap(name -> services.allInstances(name).stream());
    }

    private static Stream<ServiceInstance> local(Cluster cluster) {
        return cluster.services().instancesOn(cluster.self().name()).stream();
    }

    private static long count(Stream<ServiceInstance> instances, HealthStatus status) {
        return instances.filter(instance -> instance.status() == status).count();
    }
}
