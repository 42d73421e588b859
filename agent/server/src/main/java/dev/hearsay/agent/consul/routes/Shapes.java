package dev.hearsay.agent.consul.routes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.text.HostPort;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records that several routes answer with, named as in Consul's Go client. Their fields are the selectors of filters. */
final class Shapes {
    private Shapes() {}

    /** Strict clients need these fields. Entries of the catalog have no history, so they are 0, as in Consul's agent routes. */
    interface Unversioned {
        @JsonProperty("CreateIndex")
        default int createIndex() {
            return 0;
        }

        @JsonProperty("ModifyIndex")
        default int modifyIndex() {
            return 0;
        }
    }

    record Node(
            @JsonProperty("ID") String id,
            String node,
            String address,
            String datacenter,
            Map<String, String> taggedAddresses,
            Map<String, String> meta)
            implements Unversioned {
        static Node of(ClusterMember member, String datacenter) {
            return of(member.name(), HostPort.of(member.address()).host(), member.tags(), datacenter);
        }

        static Node of(ServiceInstance instance, String datacenter) {
            return of(instance.member(), instance.memberAddress(), instance.memberTags(), datacenter);
        }

        private static Node of(String name, String address, Map<String, String> tags, String datacenter) {
            String family = address.contains(":") ? "_ipv6" : "_ipv4";
            Map<String, String> tagged = new TreeMap<>(
                    Map.of("lan", address, "lan" + family, address, "wan", address, "wan" + family, address));
            // Made of the name, so that all agents give the same.
            return new Node(
                    UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString(), name, address, datacenter, tagged, tags);
        }
    }

    record AgentService(
            String kind,
            @JsonProperty("ID") String id,
            String service,
            List<String> tags,
            String address,
            Map<String, String> meta,
            int port,
            Service.Weights weights,
            boolean enableTagOverride)
            implements Unversioned {
        static AgentService of(Service service) {
            return new AgentService(
                    "",
                    service.id(),
                    service.name(),
                    service.tags(),
                    service.address(),
                    service.meta(),
                    service.port(),
                    service.weights(),
                    false);
        }

        static Map<String, AgentService> byId(List<ServiceInstance> instances, Predicate<AgentService> filter) {
            Map<String, AgentService> services = new TreeMap<>();
            instances.stream()
                    .map(instance -> of(instance.service()))
                    .filter(filter)
                    .forEach(service -> services.put(service.id(), service));
            return services;
        }
    }

    record HealthCheck(
            String node,
            @JsonProperty("CheckID") String checkId,
            String name,
            String status,
            String notes,
            String output,
            @JsonProperty("ServiceID") String serviceId,
            String serviceName,
            List<String> serviceTags,
            String type)
            implements Unversioned {
        /** The service is null for a check of the whole member. */
        static HealthCheck of(String member, CheckState check, @Nullable Service service) {
            return new HealthCheck(
                    member,
                    check.id(),
                    check.name(),
                    check.status().text(),
                    check.notes(),
                    check.output(),
                    check.serviceId(),
                    service == null ? "" : service.name(),
                    service == null ? List.of() : service.tags(),
                    check.type());
        }

        /** Returns the checks of an instance and of its member. */
        static Stream<HealthCheck> all(ServiceInstance instance) {
            return instance.checks().stream()
                    .map(check -> of(
                            instance.member(),
                            check,
                            check.serviceId().equals(Services.WHOLE_MEMBER) ? null : instance.service()));
        }

        /** Returns the checks of an instance without those of its member. */
        static Stream<HealthCheck> own(ServiceInstance instance) {
            return all(instance).filter(check -> !check.serviceId().equals(Services.WHOLE_MEMBER));
        }
    }
}
