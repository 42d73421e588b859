package dev.hearsay.spring.actuator;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.PoolReport;
import dev.hearsay.api.internal.LocalState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

/** {@code /actuator/hearsay}: the cluster as this member sees it. */
@Endpoint(id = "hearsay")
public final class HearsayEndpoint {
    private final Cluster cluster;

    HearsayEndpoint(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The answer, with the instances by the name of their service, or null until the member has the catalog. */
    public record View(
            String self,
            List<Map<String, Object>> members,
            @Nullable Map<String, List<Instance>> services,
            Map<String, String> stats) {}

    /** An instance, healthy or not. */
    public record Instance(String member, String address, String status, Map<String, String> metadata) {}

    @ReadOperation
    public View view() {
        return new View(
                cluster.self().name(),
                cluster.members().stream().map(ClusterMember::toMap).toList(),
                LocalState.of(cluster).isReadable() ? services() : null,
                cluster.stats());
    }

    /** {@code /actuator/hearsay/doctor}: the report of {@code hearsay doctor}. Any other part gives 404. */
    @ReadOperation
    public @Nullable PoolReport part(@Selector String part) {
        return part.equals("doctor") ? cluster.conditions().examinePool().join() : null;
    }

    private Map<String, List<Instance>> services() {
        Map<String, List<Instance>> services = new TreeMap<>();
        cluster.services().names().forEach(name -> services.put(name, instances(name)));
        return services;
    }

    private List<Instance> instances(String service) {
        return cluster.services().allInstances(service).stream()
                .map(each -> new Instance(
                        each.member(),
                        each.authority(),
                        each.status().text(),
                        each.service().meta()))
                .toList();
    }
}
