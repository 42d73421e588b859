package dev.hearsay.agent.consul.routes;

import static dev.hearsay.agent.consul.http.Lookup.Topic.CATALOG;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hearsay.agent.consul.http.IndexClock;
import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.consul.routes.Shapes.AgentService;
import dev.hearsay.agent.consul.routes.Shapes.Node;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code /v1/catalog}: members and services, healthy or not. */
public final class CatalogRoutes {
    private final Cluster cluster;
    private final String datacenter;
    private final IndexClock clock;

    /** All instances as {@code catalog/services} last saw them, and the index of that state. */
    private List<Listed> listed = List.of();

    private long listedIndex;

    public CatalogRoutes(Cluster cluster, String datacenter, IndexClock clock) {
        this.cluster = cluster;
        this.clock = clock;
        this.datacenter = datacenter;
    }

    record CatalogService(
            @JsonProperty("ID") String id,
            String node,
            String address,
            String datacenter,
            Map<String, String> taggedAddresses,
            Map<String, String> nodeMeta,
            String serviceKind,
            @JsonProperty("ServiceID") String serviceId,
            String serviceName,
            List<String> serviceTags,
            String serviceAddress,
            Service.Weights serviceWeights,
            Map<String, String> serviceMeta,
            int servicePort,
            boolean serviceEnableTagOverride)
            implements Shapes.Unversioned {}

    /** An instance without its checks. */
    private record Listed(Service service, String member, String memberAddress, Map<String, String> memberTags) {}

    public void addTo(Routes routes) {
        routes.get("catalog/datacenters", request -> request.reply(List.of(datacenter)));
        routes.watch("catalog/services", this::services);
        routes.watch("catalog/service/", Nearness.in(cluster), this::service);
        routes.watch("catalog/nodes", Nearness.in(cluster), this::nodes);
        routes.watch("catalog/node/", request -> node(request, byId -> byId));
        routes.watch("catalog/node-services/", request -> node(request, Map::values));
    }

    private Lookup<?> services(Request request) {
        Predicate<CatalogService> filter = Selection.filter(request, CatalogService.class);
        // Entries are made only for a filter: this route looks at every instance after every change.
        Predicate<ServiceInstance> selected =
                Selection.instances(request).and(instance -> !request.has("filter") || filter.test(entry(instance)));
        Services services = cluster.services();
        return new Lookup<>(
                CATALOG,
                () -> services.names().stream().map(services::allInstances).toList(),
                all -> request.reply(
                                tagsByName(all.stream().flatMap(List::stream).filter(selected)))
                        .withIndex(indexOf(all)));
    }

    /**
     * Returns an index that moves when any instance comes, changes or goes, but not with its checks. The answer has only
     * names and tags, yet Spring Boot Admin and APISIX take its index as the signal to look at the instances again.
     */
    private long indexOf(List<List<ServiceInstance>> all) {
        List<Listed> present = all.stream()
                .flatMap(List::stream)
                .map(each -> new Listed(each.service(), each.member(), each.memberAddress(), each.memberTags()))
                .toList();
        if (listedIndex == 0 || !present.equals(listed)) {
            listedIndex = clock.next();
        }
        listed = present;
        return listedIndex;
    }

    private static Map<String, Set<String>> tagsByName(Stream<ServiceInstance> instances) {
        Map<String, Set<String>> tags = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        instances
                .map(ServiceInstance::service)
                .forEach(service -> tags.computeIfAbsent(service.name(), name -> new TreeSet<>())
                        .addAll(service.tags()));
        return tags;
    }

    private Lookup<?> service(Request request, Nearness near) {
        String name = request.requiredName("service name");
        Predicate<CatalogService> filter = Selection.filter(request, CatalogService.class);
        Predicate<ServiceInstance> wanted = Selection.instances(request).and(instance -> filter.test(entry(instance)));
        return Lookup.ofService(
                name,
                () -> near.sort(Selection.allInstances(cluster, name, wanted), ServiceInstance::member),
                instances -> request.replyEach(() -> instances.stream()
                        .filter(Selection.instances(request))
                        .map(this::entry)
                        .filter(filter)));
    }

    private CatalogService entry(ServiceInstance instance) {
        Node node = Node.of(instance, datacenter);
        Service service = instance.service();
        return new CatalogService(
                node.id(),
                node.node(),
                node.address(),
                datacenter,
                node.taggedAddresses(),
                node.meta(),
                "",
                service.id(),
                service.name(),
                service.tags(),
                service.address(),
                service.weights(),
                service.meta(),
                service.port(),
                false);
    }

    private Lookup<?> nodes(Request request, Nearness near) {
        Predicate<Node> filter = Selection.filter(request, Node.class);
        return new Lookup<>(
                CATALOG,
                () -> near.sort(Selection.allMembers(cluster), ClusterMember::name),
                members -> request.replyEach(() -> members.stream()
                        .filter(Selection.members(request))
                        .map(member -> Node.of(member, datacenter))
                        .filter(filter)));
    }

    private Lookup<?> node(Request request, Function<Map<String, AgentService>, Object> form) {
        Predicate<AgentService> filter = Selection.filter(request, AgentService.class);
        Function<MemberCatalog, Map<String, Object>> entry = found -> GoJson.object(
                "Node",
                Node.of(found.member(), datacenter),
                "Services",
                form.apply(AgentService.byId(found.instances(), filter)));
        return new Lookup<>(
                CATALOG,
                MemberCatalog.named(cluster, request),
                found -> request.reply(found.map(entry).orElse(null)));
    }
}
