package dev.hearsay.agent.consul.routes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.hearsay.agent.Version;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.consul.routes.Shapes.AgentService;
import dev.hearsay.agent.consul.routes.Shapes.HealthCheck;
import dev.hearsay.agent.consul.routes.Shapes.Node;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.text.HostPort;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** {@code /v1/status} and the reads of {@code /v1/agent}: this member, its services and its checks. */
public record AgentReadRoutes(Cluster cluster, String datacenter) {
    /** The release of Consul whose API this imitates: the first with {@code DisableRedirects}. Clients choose features by it. */
    private static final String API_VERSION = "1.12.0";

    private static final String REVISION = "hearsay-" + Version.text();
    private static final String MAINTENANCE = "maintenance";

    record Self(
            Config config,
            Map<String, String> debugConfig,
            AgentMember member,
            Map<String, Map<String, String>> stats,
            Map<String, String> meta) {}

    record Config(
            String datacenter,
            String nodeName,
            @JsonProperty("NodeID") String nodeId,
            String revision,
            boolean server,
            String version) {}

    record AgentMember(
            String name,
            String addr,
            int port,
            Map<String, String> tags,
            int status,
            int protocolMin,
            int protocolMax,
            int protocolCur,
            int delegateMin,
            int delegateMax,
            int delegateCur) {}

    @JsonPropertyOrder({"definition", "contentHash"})
    record HashedService(@JsonUnwrapped AgentService definition, String contentHash) {}

    record ServiceHealth(String aggregatedStatus, AgentService service, List<HealthCheck> checks) {}

    public void addTo(Routes routes) {
        // Clients take an empty leader for an outage. Every member answers for itself once it has the cluster's data,
        // unless it is cut off.
        routes.get("status/leader", request -> request.reply(routes.knowsLeader() ? ownAddress() : ""));
        routes.get("status/peers", request -> request.reply(routes.ready() ? List.of(ownAddress()) : List.of()));
        routes.get("agent/self", this::self);
        routes.get("agent/members", this::members);
        routes.get(
                "agent/services",
                request ->
                        request.reply(AgentService.byId(instances(), Selection.filter(request, AgentService.class))));
        routes.get("agent/service/", this::service);
        routes.get("agent/checks", this::checks);
        routes.get("agent/health/service/id/", this::healthById);
        routes.get("agent/health/service/name/", this::healthByName);
    }

    private String ownAddress() {
        return HostPort.of(cluster.self().address()).toString();
    }

    private Reply self(Request request) {
        ClusterMember self = cluster.self();
        Config config =
                new Config(datacenter, self.name(), Node.of(self, datacenter).id(), REVISION, false, API_VERSION);
        return request.reply(
                new Self(config, Map.of(), member(self), Map.of("serf_lan", cluster.stats()), self.tags()));
    }

    private Reply members(Request request) {
        List<ClusterMember> members = request.flag("wan") ? List.of() : cluster.members();
        return request.reply(members.stream()
                .map(this::member)
                .filter(Selection.filter(request, AgentMember.class))
                .toList());
    }

    private AgentMember member(ClusterMember member) {
        int serfStatus = ApiConversion.serfNumber(member.status());
        HostPort address = HostPort.of(member.address());
        var versions = member.versions();
        // The columns of "consul members". A member's own tags come first.
        Map<String, String> tags =
                new TreeMap<>(Map.of("role", "node", "dc", datacenter, "build", API_VERSION + ":hearsay", "vsn", "2"));
        tags.putAll(member.tags());
        return new AgentMember(
                member.name(),
                address.host(),
                address.port(),
                tags,
                serfStatus,
                versions.protocolMin(),
                versions.protocolMax(),
                versions.protocol(),
                versions.delegateMin(),
                versions.delegateMax(),
                versions.delegate());
    }

    private Reply service(Request request) {
        if (!request.first("hash").isEmpty()) {
            throw new Refusal(501, "Hearsay does not wait on ?hash: watch /v1/health/service/NAME with ?index");
        }
        AgentService service = AgentService.of(withId(request).service());
        String hash = UUID.nameUUIDFromBytes(service.toString().getBytes(UTF_8)).toString();
        return request.reply(new HashedService(service, hash));
    }

    private Reply checks(Request request) {
        Map<String, Service> services = instances().stream()
                .map(ServiceInstance::service)
                .collect(Collectors.toMap(Service::id, service -> service));
        Map<String, HealthCheck> checks = new TreeMap<>();
        cluster.services().localChecks().stream()
                .map(check -> HealthCheck.of(cluster.self().name(), check, services.get(check.serviceId())))
                .filter(Selection.filter(request, HealthCheck.class))
                .forEach(check -> checks.put(check.checkId(), check));
        return request.reply(checks);
    }

    private Reply healthById(Request request) {
        ServiceInstance instance = withId(request);
        return verdict(request, instance, health(instance));
    }

    private Reply healthByName(Request request) {
        String name = request.requiredName("service name");
        List<ServiceInstance> named = instances().stream()
                .filter(instance -> instance.service().name().equalsIgnoreCase(name))
                .toList();
        ServiceInstance worst = named.stream()
                .max(Comparator.comparing(ServiceInstance::status))
                .orElseThrow(() -> new Refusal(404, "unknown service name: " + name));
        return verdict(
                request, worst, named.stream().map(AgentReadRoutes::health).toList());
    }

    private static ServiceHealth health(ServiceInstance instance) {
        return new ServiceHealth(
                aggregatedStatus(instance),
                AgentService.of(instance.service()),
                HealthCheck.all(instance).toList());
    }

    private static String aggregatedStatus(ServiceInstance instance) {
        return instance.checks().stream().anyMatch(check -> check.type().equals(MAINTENANCE))
                ? MAINTENANCE
                : instance.status().text();
    }

    /** Maps the worst status to an HTTP status, which is all that load balancers read. */
    private static Reply verdict(Request request, ServiceInstance worst, Object details) {
        int status = switch (worst.status()) {
            case PASSING -> 200;
            case WARNING -> 429;
            case CRITICAL -> 503;
        };
        return request.acceptsText() || request.first("format").equals("text")
                ? Reply.text(status, aggregatedStatus(worst))
                : request.reply(details).withStatus(status);
    }

    private ServiceInstance withId(Request request) {
        String id = request.requiredName("service ID");
        return instances().stream()
                .filter(instance -> instance.service().id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Refusal(404, "unknown service ID: " + id));
    }

    private List<ServiceInstance> instances() {
        return cluster.services().instancesOn(cluster.self().name());
    }
}
