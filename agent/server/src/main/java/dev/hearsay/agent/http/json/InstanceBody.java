package dev.hearsay.agent.http.json;

import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import java.util.List;
import java.util.Map;

/** An instance of a service, as routes and the stream show it. */
public record InstanceBody(
        @Field("The name of the service") String service,
        @Field("Unique within its member") String id,
        @Field("The member that offers it") String member,

        @Field("The host to call: the service's address, or else the member's")
        String address,

        @Field("The port to call; 0 if it has none") int port,

        @Field("The worst status of its checks: passing, warning or critical")
        String status,

        @Field("Its share of the calls at this status; 0 if it is critical")
        int weight,

        @Field("The tags of the service") List<String> tags,
        @Field("The metadata of the service") Map<String, String> meta,
        @Field("The checks of its member, then its own") List<CheckBody> checks) {

    /** What a check says. */
    public record CheckBody(
            @Field("Unique within its member") String id,
            @Field("A name for people") String name,

            @Field("http, tcp, grpc, ttl, script or maintenance; empty for serfHealth")
            String type,

            @Field("Whether it applies to all services of the member")
            boolean ofMember,

            @Field("passing, warning or critical") String status,

            @Field("Notes from its definition, or the reason for maintenance")
            String notes,

            @Field("The output at its last change of status")
            String output) {
        static CheckBody of(CheckState check) {
            return new CheckBody(
                    check.id(),
                    check.name(),
                    check.type(),
                    check.serviceId().equals(Services.WHOLE_MEMBER),
                    check.status().text(),
                    check.notes(),
                    check.output());
        }
    }

    public static InstanceBody of(ServiceInstance instance) {
        Service service = instance.service();
        return new InstanceBody(
                service.name(),
                service.id(),
                instance.member(),
                instance.host(),
                instance.port(),
                instance.status().text(),
                instance.weight(),
                service.tags(),
                service.meta(),
                instance.checks().stream().map(CheckBody::of).toList());
    }
}
