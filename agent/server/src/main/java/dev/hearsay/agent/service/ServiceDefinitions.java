package dev.hearsay.agent.service;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads services and checks in Consul's form. Fields are in CamelCase, as in its HTTP API, or in snake_case, as in its files. A field that
 * would change the meaning if it were ignored is always refused, and so is a misspelt one. Thread-safe.
 */
public enum ServiceDefinitions {
    /** For files and Hearsay's own interfaces: an unknown field is a mistake. */
    STRICT,
    /** For Consul's clients: ignores unknown fields with a zero value, and takes a number as a duration in nanoseconds. */
    LENIENT;

    private static final String NO_MESH = "Hearsay has no service mesh";
    private static final List<String> KNOWN = List.of(
            "id",
            "name",
            "address",
            "port",
            "tags",
            "meta",
            "weights",
            "check",
            "checks",
            "kind",
            "namespace",
            "partition");
    private static final List<String> HARMLESS =
            List.of("enable_tag_override", "token", "tagged_addresses", "locality", "proxy");
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "connect",
            NO_MESH,
            "socket_path",
            "give an address and a port",
            "ports",
            "register a service for each port");

    /**
     * Reads a service with its checks. A field without effect is a mistake.
     *
     * @throws DefinitionException for the first mistake
     */
    public Registration service(JsonNode definition) {
        return service(definition, ServiceDefinitions::refuse);
    }

    /**
     * Reads a service with its checks.
     *
     * @param ignored hears of each field that Consul accepts and that has no effect here, such as {@code token}
     * @throws DefinitionException for the first mistake
     */
    public Registration service(JsonNode definition, Consumer<DefinitionException> ignored) {
        Fields fields = new Fields(definition, "", this == STRICT, ignored);
        fields.refuseOthers(KNOWN, HARMLESS, UNSUPPORTED);
        requireDefault(fields, "kind", "typical", NO_MESH);
        refuseTenancy(fields);
        Service service = service(fields);
        List<Check> checks = Stream.concat(fields.objects("check").stream(), fields.objects("checks").stream())
                .filter(check -> this == STRICT || !check.isBlank())
                .map(check -> new CheckReader(check).inside(service))
                .toList();
        return fields.at("checks", () -> new Registration(service, checks));
    }

    /**
     * Reads a check that stands by itself. A field without effect is a mistake.
     *
     * @throws DefinitionException for the first mistake
     */
    public CheckDefinition check(JsonNode definition) {
        return check(definition, ServiceDefinitions::refuse);
    }

    /**
     * Reads a check that stands by itself.
     *
     * @param ignored as for a {@linkplain #service(JsonNode, Consumer) service}
     * @throws DefinitionException for the first mistake
     */
    public CheckDefinition check(JsonNode definition, Consumer<DefinitionException> ignored) {
        return new CheckReader(new Fields(definition, "", this == STRICT, ignored)).standalone();
    }

    private static void refuse(DefinitionException mistake) {
        throw mistake;
    }

    static void refuseTenancy(Fields fields) {
        requireDefault(fields, "namespace", "default", "Hearsay has no namespaces");
        requireDefault(fields, "partition", "default", "Hearsay has no partitions");
    }

    private static void requireDefault(Fields fields, String name, String usual, String reason) {
        if (fields.isSet(name) && !fields.text(name).equals(usual)) {
            throw fields.mistake(name, "it is not supported: " + reason);
        }
    }

    /** One field at a time, so that a mistake names its field. */
    private static Service service(Fields fields) {
        String name = fields.text("name");
        if (name.isEmpty()) {
            throw fields.mistake("Missing service name");
        }
        Service service = fields.at("name", () -> Service.of(name, 0));
        service = fields.apply(service, "port", (s, field) -> Service.of(name, fields.number(field, 0)));
        service = fields.apply(
                service, "id", (s, field) -> fields.text(field).isEmpty() ? s : s.withId(fields.text(field)));
        service = fields.apply(
                service, "address", (s, field) -> located(s, fields.text(field).strip()));
        service = fields.apply(
                service, "tags", (s, field) -> s.withTags(fields.texts(field).toArray(String[]::new)));
        service = fields.apply(service, "meta", (s, field) -> s.withMeta(fields.textsByName(field)));
        return fields.apply(service, "weights", (s, field) -> weighted(s, fields.object(field)));
    }

    private static Service located(Service service, String address) {
        Service located = service.withAddress(address);
        if (located.address().isEmpty() && !address.isEmpty()) {
            throw new IllegalArgumentException("Invalid service address: nobody can call " + address
                    + ". Leave it out to use the agent's address");
        }
        return located;
    }

    private static Service weighted(Service service, Fields weights) {
        weights.refuseOthers(List.of("passing", "warning"), List.of(), Map.of());
        // In Consul the default is 1 in files, and Go's zero value in requests.
        int warning = weights.strict() || weights.isBlank() ? 1 : 0;
        return service.withWeights(weights.number("passing", 1), weights.number("warning", warning));
    }
}
