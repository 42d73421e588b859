package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcActions.await;
import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.lean.JsonErrors;
import dev.hearsay.agent.remote.MappedList;
import dev.hearsay.agent.service.CheckDefinition;
import dev.hearsay.agent.service.ServiceDefinitions;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The RPC commands about services.
 *
 * <ul>
 *   <li>{@code services-list} takes a {@code Name}, empty for all services, and answers {@code Instances}.
 *   <li>{@code services-watch} takes the same, and sends each instance now and when it changes. One that has ended has the {@code Status}
 *       {@code gone}.
 *   <li>{@code services-write} takes an {@code Operation}. {@code register} and {@code add-check} need a {@code Definition}, a JSON text in
 *       Consul's form. {@code deregister}, {@code remove-check}, {@code begin-maintenance} (with a {@code Reason}), {@code end-maintenance}
 *       and {@code report} (with {@code Status} and {@code Output}) need an {@code ID}.
 * </ul>
 */
record RpcServices(Services services) {
    Map<String, @Nullable Object> list(String name) {
        List<String> names = name.isEmpty() ? services.names() : List.of(name);
        List<ServiceInstance> instances = names.stream()
                .flatMap(each -> services.allInstances(each).stream())
                .toList();
        return map(
                "Instances",
                new MappedList<>(
                        instances,
                        instance -> instance(instance, instance.status().text())));
    }

    static Map<String, @Nullable Object> instance(ServiceInstance instance, String status) {
        Service service = instance.service();
        return map(
                "Address", instance.host(),
                "Checks", instance.checks().stream().map(RpcServices::check).toList(),
                "ID", service.id(),
                "Member", instance.member(),
                "Meta", service.meta(),
                "Name", service.name(),
                "Port", service.port(),
                "Status", status,
                "Tags", service.tags(),
                "Weight", instance.weight());
    }

    private static Map<String, @Nullable Object> check(CheckState check) {
        return map(
                "ID", check.id(),
                "Name", check.name(),
                "Notes", check.notes(),
                "Output", check.output(),
                "Status", check.status().text(),
                "Type", check.type());
    }

    Map<String, @Nullable Object> write(RpcMap body) throws RpcException {
        String id = body.text("ID");
        try {
            switch (body.text("Operation")) {
                case "register" -> await(services.register(ServiceDefinitions.STRICT.service(Json.definition(body))));
                case "add-check" -> {
                    CheckDefinition definition = ServiceDefinitions.STRICT.check(Json.definition(body));
                    await(services.addCheck(definition.serviceId(), definition.check()));
                }
                case "deregister" -> requireKnown(await(services.deregister(id)), "service", id);
                case "remove-check" -> requireKnown(await(services.removeCheck(id)), "check", id);
                case "begin-maintenance" -> await(services.beginMaintenance(id, body.text("Reason")));
                case "end-maintenance" -> await(services.endMaintenance(id));
                case "report" -> await(services.report(id, HealthStatus.of(body.text("Status")), body.text("Output")));
                default -> throw new RpcException("Unknown operation '" + body.text("Operation") + "'");
            }
        } catch (IllegalArgumentException e) {
            throw new RpcException(String.valueOf(e.getMessage()));
        }
        return map();
    }

    private static void requireKnown(boolean known, String kind, String id) throws RpcException {
        if (!known) {
            throw new RpcException("this member has no " + kind + " with the id '" + id + "'");
        }
    }

    /** A class of its own, so that look-ups do not load Jackson. */
    private static final class Json {
        static JsonNode definition(RpcMap body) throws RpcException {
            try {
                return JsonMapper.shared().readTree(body.text("Definition"));
            } catch (JacksonException e) {
                throw new RpcException("Definition is not well-formed JSON: " + JsonErrors.cause(e));
            }
        }
    }
}
