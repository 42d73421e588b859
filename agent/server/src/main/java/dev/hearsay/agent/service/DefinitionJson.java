package dev.hearsay.agent.service;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.text.HostPort;
import java.time.Duration;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes services and checks in the form that {@link ServiceDefinitions} reads. */
public final class DefinitionJson {
    private DefinitionJson() {}

    /** Converts a service with its checks. */
    public static ObjectNode of(Registration registration) {
        Service service = registration.service();
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("id", service.id())
                .put("name", service.name())
                .put("address", service.address())
                .put("port", service.port());
        service.tags().forEach(json.putArray("tags")::add);
        service.meta().forEach(json.putObject("meta")::put);
        json.putObject("weights")
                .put("passing", service.weights().passing())
                .put("warning", service.weights().warning());
        registration.checks().stream().map(DefinitionJson::of).forEach(json.putArray("checks")::add);
        return json;
    }

    /** Converts a check that is defined apart from a service. */
    public static ObjectNode of(CheckDefinition definition) {
        return of(definition.check()).put("service_id", definition.serviceId());
    }

    private static ObjectNode of(Check check) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("id", check.id())
                .put("name", check.name())
                .put("notes", check.notes())
                .put("status", check.policy().initialStatus().text())
                .put("deregister_critical_service_after", text(check.policy().deregisterAfter()));
        if (check.target() instanceof CheckTarget.Ttl) {
            return json.put("ttl", text(check.interval()));
        }
        putTarget(json, check.target());
        return json.put("interval", text(check.interval()))
                .put("timeout", text(check.timeout()))
                .put("success_before_passing", check.policy().successBeforePassing())
                .put("failures_before_critical", check.policy().failuresBeforeCritical());
    }

    private static void putTarget(ObjectNode json, CheckTarget target) {
        switch (target) {
            case CheckTarget.Ttl _ -> {}
            case CheckTarget.Http http -> {
                json.put("http", http.uri().toString())
                        .put("method", http.method())
                        .put("body", http.body())
                        .put("disable_redirects", !http.followsRedirects())
                        .put("tls_skip_verify", http.tlsSkipVerify());
                putServerName(json, http.tlsServerName());
                ObjectNode headers = json.putObject("header");
                http.requestHeaders().forEach((name, values) -> values.forEach(headers.putArray(name)::add));
            }
            case CheckTarget.Tcp tcp -> json.put("tcp", new HostPort(tcp.host(), tcp.port()).toString());
            case CheckTarget.Grpc grpc -> {
                json.put(
                                "grpc",
                                new HostPort(grpc.address(), grpc.port())
                                        + (grpc.service().isEmpty() ? "" : "/" + grpc.service()))
                        .put("grpc_use_tls", grpc.tls())
                        .put("tls_skip_verify", grpc.tlsSkipVerify());
                putServerName(json, grpc.tlsServerName());
            }
            case CheckTarget.Script script -> script.args().forEach(json.putArray("args")::add);
        }
    }

    private static void putServerName(ObjectNode json, String name) {
        if (!name.isEmpty()) {
            json.put("tls_server_name", name);
        }
    }

    /** Formats a duration without rounding. */
    private static String text(Duration time) {
        return time.toNanosPart() == 0 ? time.toSeconds() + "s" : time.toNanos() + "ns";
    }
}
