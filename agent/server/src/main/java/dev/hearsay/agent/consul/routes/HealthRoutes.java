package dev.hearsay.agent.consul.routes;

import static dev.hearsay.agent.consul.http.Lookup.Topic.CATALOG;

import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.consul.routes.Shapes.AgentService;
import dev.hearsay.agent.consul.routes.Shapes.HealthCheck;
import dev.hearsay.agent.consul.routes.Shapes.Node;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.service.NodeServices;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code /v1/health}: instances with their checks, and checks by service, member or status. */
public record HealthRoutes(Cluster cluster, String datacenter) {
    private static final Set<String> STATES = Set.of("any", "passing", "warning", "critical", "unknown", "maintenance");

    record ServiceEntry(Node node, AgentService service, List<HealthCheck> checks) {}

    public void addTo(Routes routes) {
        routes.watch("health/service/", Nearness.in(cluster), this::service);
        routes.watch("health/checks/", Nearness.in(cluster), this::checks);
        routes.watch("health/state/", Nearness.in(cluster), this::state);
        routes.watch("health/node/", this::node);
    }

    private Lookup<?> service(Request request, Nearness near) {
        boolean passing = request.flag("passing");
        Predicate<ServiceEntry> filter = Selection.filter(request, ServiceEntry.class);
        String name = request.requiredName("service name");
        Predicate<ServiceInstance> selected =
                Selection.instances(request).and(instance -> !passing || instance.status() == HealthStatus.PASSING);
        Predicate<ServiceInstance> wanted = selected.and(instance -> filter.test(entry(instance)));
        return Lookup.ofService(
                name,
                () -> near.sort(cluster.feature(NodeServices.class).discover(name, wanted), ServiceInstance::member),
                instances -> request.replyEach(() ->
                        instances.stream().filter(selected).map(this::entry).filter(filter)));
    }

    private ServiceEntry entry(ServiceInstance instance) {
        return new ServiceEntry(
                Node.of(instance, datacenter),
                AgentService.of(instance.service()),
                HealthCheck.all(instance).toList());
    }

    private Lookup<?> checks(Request request, Nearness near) {
        Predicate<HealthCheck> filter = Selection.filter(request, HealthCheck.class);
        String name = request.requiredName("service name");
        return Lookup.ofService(
                name,
                () -> near.sort(
                        Selection.allInstances(cluster, name, Selection.instances(request)), ServiceInstance::member),
                instances -> request.replyEach(() -> instances.stream()
                        .filter(Selection.instances(request))
                        .flatMap(HealthCheck::own)
                        .filter(filter)));
    }

    private Lookup<?> state(Request request, Nearness near) {
        String state = request.requiredName("check state").toLowerCase(Locale.ROOT);
        if (!STATES.contains(state)) {
            throw new Refusal(400, "Invalid check state \"" + state + "\": write any, passing, warning or critical");
        }
        Predicate<HealthCheck> filter = Selection.filter(request, HealthCheck.class)
                .and(check -> state.equals("any") || state.equals(check.status()));
        Supplier<List<MemberCatalog>> source = () -> {
            // Fabio routes by this list. It keeps its routes after an error, and drops those that are critical.
            if (cluster.feature(NodeServices.class).isCutOffFromSeveral()) {
                throw new Refusal(503, "The agent is cut off from its cluster: check its network");
            }
            return near.sort(Selection.allMembers(cluster), ClusterMember::name).stream()
                    .filter(Selection.members(request))
                    .map(member -> MemberCatalog.forRouting(cluster, member))
                    .toList();
        };
        return new Lookup<>(CATALOG, source, members -> request.replyEach(() -> checksOf(members.stream(), filter)));
    }

    private Lookup<?> node(Request request) {
        Predicate<HealthCheck> filter = Selection.filter(request, HealthCheck.class);
        return new Lookup<>(
                CATALOG,
                MemberCatalog.named(cluster, request),
                member -> request.replyEach(() -> checksOf(member.stream(), filter)));
    }

    private static Stream<HealthCheck> checksOf(Stream<MemberCatalog> members, Predicate<HealthCheck> filter) {
        return members.flatMap(MemberCatalog::checks).filter(filter);
    }
}
