package dev.hearsay.agent.consul.routes;

import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.routes.Shapes.HealthCheck;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.service.NodeServices;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All that the catalog has about one member. */
record MemberCatalog(ClusterMember member, List<CheckState> memberChecks, List<ServiceInstance> instances) {
    static MemberCatalog of(Services services, ClusterMember member) {
        return new MemberCatalog(member, services.memberChecks(member.name()), services.instancesOn(member.name()));
    }

    /** Like {@link #of}, but a failed member passes with those of its instances that look-ups get as last known. */
    static MemberCatalog forRouting(Cluster cluster, ClusterMember member) {
        List<ServiceInstance> lastKnown = cluster.feature(NodeServices.class).lastKnownOn(member.name());
        if (lastKnown.isEmpty()) {
            return of(cluster.services(), member);
        }
        List<CheckState> checks = lastKnown.get(0).checks().stream()
                .filter(check -> check.serviceId().equals(Services.WHOLE_MEMBER))
                .toList();
        return new MemberCatalog(member, checks, lastKnown);
    }

    /** Reads the member that the request names, in any letter case. */
    static Supplier<Optional<MemberCatalog>> named(Cluster cluster, Request request) {
        String name = request.requiredName("node name");
        return () -> cluster.member(name)
                .or(() -> Selection.allMembers(cluster).stream()
                        .filter(member -> member.name().equalsIgnoreCase(name))
                        .findFirst())
                .filter(Selection.members(request))
                .map(member -> of(cluster.services(), member));
    }

    Stream<HealthCheck> checks() {
        return Stream.concat(
                memberChecks.stream().map(check -> HealthCheck.of(member.name(), check, null)),
                instances.stream().flatMap(HealthCheck::own));
    }
}
