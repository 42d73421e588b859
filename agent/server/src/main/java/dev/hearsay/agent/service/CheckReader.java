package dev.hearsay.agent.service;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.text.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads one check in Consul's form. Every mistake is a {@link DefinitionException}. */
record CheckReader(Fields fields) {
    /** Consul's default for scripts. */
    private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(30);

    private static final String OTHER_TYPE = "use an http, tcp, grpc, ttl or args check";
    private static final List<String> KNOWN = List.of(
            "id",
            "check_id",
            "name",
            "notes",
            "service_id",
            "status",
            "interval",
            "timeout",
            "ttl",
            "http",
            "method",
            "header",
            "body",
            "disable_redirects",
            "tls_skip_verify",
            "tls_server_name",
            "tcp",
            "grpc",
            "grpc_use_tls",
            "args",
            "script_args",
            "success_before_passing",
            "failures_before_critical",
            "deregister_critical_service_after",
            "namespace",
            "partition");
    private static final List<String> HARMLESS =
            List.of("token", "shell", "output_max_size", "failures_before_warning", "h2ping_use_tls");
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "script",
            "write args, as [\"sh\", \"-c\", \"COMMAND\"]",
            "docker_container_id",
            "write args, as [\"docker\", \"exec\", \"CONTAINER\", \"COMMAND\"]",
            "tcp_use_tls",
            "use an http check with https, or plain tcp",
            "alias_node",
            OTHER_TYPE,
            "alias_service",
            OTHER_TYPE,
            "udp",
            OTHER_TYPE,
            "h2ping",
            OTHER_TYPE,
            "os_service",
            OTHER_TYPE);

    /** Reads a check within the definition of this service. */
    Check inside(Service service) {
        if (fields.strict()
                && fields.isSet("service_id")
                && !fields.text("service_id").equals(service.id())) {
            throw fields.mistake("service_id", "the check stands in service '" + service.id() + "': remove the field");
        }
        return check();
    }

    /** Reads a check that names its service. */
    CheckDefinition standalone() {
        Check check = check();
        if (check.id().isEmpty() && check.name().isEmpty()) {
            throw fields.mistake("Missing check name");
        }
        String serviceId = fields.text("service_id");
        if (serviceId.isEmpty() && !check.policy().deregisterAfter().isZero()) {
            throw fields.mistake("deregister_critical_service_after", "the check has no service: add service_id");
        }
        return new CheckDefinition(serviceId, fields.at("name", () -> CheckDefinition.named(check)));
    }

    private Check check() {
        fields.refuseOthers(KNOWN, HARMLESS, UNSUPPORTED);
        ServiceDefinitions.refuseTenancy(fields);
        String type = type();
        CheckTarget target = fields.apply(
                fields.at(type, () -> target(type)),
                "tls_server_name",
                (t, field) -> named(t, fields.text(field).strip()));
        Check check = timed(Check.of(target));
        check = fields.apply(check, fields.either("check_id", "id"), (c, field) -> c.withId(fields.text(field)));
        check = fields.apply(check, "name", (c, field) -> c.withName(fields.text(field)));
        check = fields.apply(check, "notes", (c, field) -> c.withNotes(fields.text(field)));
        check = fields.apply(
                check,
                "status",
                (c, field) -> fields.isSet(field) ? c.withInitialStatus(HealthStatus.of(fields.text(field))) : c);
        check = fields.apply(check, "success_before_passing", (c, field) -> c.withThresholds(threshold(field), 1));
        check = fields.apply(
                check,
                "failures_before_critical",
                (c, field) -> c.withThresholds(c.policy().successBeforePassing(), threshold(field)));
        return fields.apply(
                check, "deregister_critical_service_after", (c, field) -> c.withDeregisterAfter(fields.time(field)));
    }

    /** To Consul, 0 and 1 both mean the first result. */
    private int threshold(String field) {
        int results = fields.number(field, 0);
        return results == 0 ? 1 : results;
    }

    /** The field that says what to look at. */
    private String type() {
        List<String> types = Stream.of("http", "tcp", "grpc", fields.either("args", "script_args"), "ttl")
                .filter(field -> field.equals("ttl") ? !fields.time(field).isZero() : fields.isSet(field))
                .toList();
        if (types.isEmpty()) {
            throw fields.mistake("a check needs one of http, tcp, grpc, ttl and args");
        }
        String type = types.get(0);
        for (String other : types.subList(1, types.size())) {
            String rule = "the check also has " + type + ": write a check for each";
            if (other.equals("ttl")) {
                throw fields.mistake(other, rule);
            }
            // Consul runs the first.
            fields.ignore(other, rule);
        }
        ignoreUnless(type.equals("http"), "an http check", "method", "header", "body", "disable_redirects");
        ignoreUnless(type.equals("grpc"), "a grpc check", "grpc_use_tls");
        ignoreUnless(
                type.equals("http") || type.equals("grpc"),
                "an http or grpc check",
                "tls_skip_verify",
                "tls_server_name");
        ignoreUnless(
                !type.equals("ttl"),
                "a check with an interval",
                "timeout",
                "success_before_passing",
                "failures_before_critical");
        return type;
    }

    /** Client libraries fill in such fields by themselves. */
    private void ignoreUnless(boolean fits, String owner, String... names) {
        for (String name : names) {
            if (!fits && fields.strict() && fields.isSet(name)) {
                fields.ignore(name, "it belongs to " + owner + ": remove it");
            }
        }
    }

    private Check timed(Check check) {
        Duration interval = fields.time("interval");
        if (check.target() instanceof CheckTarget.Ttl) {
            if (!interval.isZero()) {
                throw fields.mistake("interval", "a ttl check has no interval: remove it");
            }
            return fields.at("ttl", () -> check.withInterval(fields.time("ttl")));
        }
        if (interval.isZero()) {
            throw fields.mistake("the check needs an interval, as \"10s\"");
        }
        Check repeated = fields.at("interval", () -> check.withInterval(interval));
        Duration timeout = fields.time("timeout");
        Duration usual = check.target() instanceof CheckTarget.Script ? SCRIPT_TIMEOUT : check.timeout();
        return fields.at("timeout", () -> repeated.withTimeout(timeout.isZero() ? usual : timeout));
    }

    private CheckTarget target(String type) {
        return switch (type) {
            case "ttl" -> new CheckTarget.Ttl();
            case "http" ->
                new CheckTarget.Http(
                                CheckTarget.Http.parseUrl(fields.text(type).strip()),
                                fields.isSet("method") ? fields.text("method") : "GET",
                                fields.listsByName("header"),
                                fields.text("body"),
                                fields.flag("tls_skip_verify"))
                        .withRedirects(!fields.flag("disable_redirects"));
            case "tcp" -> {
                HostPort address = address(fields.text(type));
                yield new CheckTarget.Tcp(address.host(), address.port());
            }
            case "grpc" -> {
                String[] parts = fields.text(type).split("/", 2);
                HostPort address = address(parts[0]);
                yield new CheckTarget.Grpc(
                        address.host(),
                        address.port(),
                        parts.length == 1 ? "" : parts[1],
                        fields.flag("grpc_use_tls"),
                        fields.flag("tls_skip_verify"));
            }
            default -> new CheckTarget.Script(fields.texts(type));
        };
    }

    private static CheckTarget named(CheckTarget target, String serverName) {
        if (target instanceof CheckTarget.Http http) {
            return http.withTlsServerName(serverName);
        }
        return target instanceof CheckTarget.Grpc grpc ? grpc.withTlsServerName(serverName) : target;
    }

    /** As in Go, {@code :8080} is on this machine. */
    private static HostPort address(String text) {
        HostPort address = HostPort.parse(text.strip(), 0);
        if (address.port() == 0) {
            throw new IllegalArgumentException("write host:port, as localhost:8080");
        }
        return address.host().isEmpty() ? new HostPort("localhost", address.port()) : address;
    }
}
