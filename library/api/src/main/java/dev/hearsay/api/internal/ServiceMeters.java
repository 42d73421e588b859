package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.MeterSink.Meter;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/** Counts services and instances. No label has a name: their number has no bound, and the probe address shows metrics without a token. */
public final class ServiceMeters {
    private ServiceMeters() {}

    public static void register(MeterSink sink, Cluster cluster) {
        sink.add(
                Meter.gauge("hearsay.services", "Services that have an instance"),
                orUnknown(() -> cluster.services().names().size()));
        sink.add(
                Meter.gauge("hearsay.services.down", "Services whose instances are all critical"),
                orUnknown(() -> down(cluster.services())));
        Meter all = Meter.gauge(
                "hearsay.service.instances", "Instances on all members by status, as this member sees them");
        Meter local = Meter.gauge("hearsay.service.local.instances", "Instances on this member by status");
        for (HealthStatus status : HealthStatus.values()) {
            sink.add(all.with("status", status.text()), orUnknown(() -> count(all(cluster.services()), status)));
            sink.add(local.with("status", status.text()), () -> count(local(cluster), status));
        }
    }

    /** A member without the catalog has no figure. Zero would fire alerts. */
    private static DoubleSupplier orUnknown(DoubleSupplier figure) {
        return () -> {
            try {
                return figure.getAsDouble();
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
