package dev.hearsay.api.service;

import dev.hearsay.api.internal.JsonFields;
import java.util.List;
import java.util.Map;

/**
 * A service on one member, as the local member sees it. Immutable.
 *
 * @param service what the member has registered
 * @param member the member's name
 * @param memberAddress the member's IP address
 * @param memberTags the member's tags
 * @param checks {@linkplain Services#memberChecks those of the member}, then those of the service. Each has the output of its last change
 *     of status
 */
public record ServiceInstance(
        Service service, String member, String memberAddress, Map<String, String> memberTags, List<CheckState> checks) {

    /** Returns the host to call: the service's address, or else the member's. */
    public String host() {
        return service.address().isEmpty() ? memberAddress : service.address();
    }

    /** Returns the port to call. */
    public int port() {
        return service.port();
    }

    /** Returns host and port for a URL: {@code 10.0.0.1:8080} or {@code [fd00::1]:8080}. */
    public String authority() {
        return (host().contains(":") ? "[" + host() + "]" : host()) + ":" + port();
    }

    /** Returns the worst status of its checks. */
    public HealthStatus status() {
        HealthStatus worst = HealthStatus.PASSING;
        for (CheckState check : checks) {
            worst = check.status().compareTo(worst) > 0 ? check.status() : worst;
        }
        return worst;
    }

    /** Returns the weight for its status; 0 if it is critical. */
    public int weight() {
        return switch (status()) {
            case PASSING -> service.weights().passing();
            case WARNING -> service.weights().warning();
            case CRITICAL -> 0;
        };
    }

    /**
     * Returns the same as maps that every JSON library can write, in the form of the agent's {@code GET /v1/services/NAME}: {@code service,
     * id, member, address, port, status, weight, tags, meta, checks}. Immutable.
     */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("service", service.name())
                .with("id", service.id())
                .with("member", member)
                .with("address", host())
                .with("port", port())
                .with("status", status().text())
                .with("weight", weight())
                .with("tags", service.tags())
                .with("meta", service.meta())
                .with("checks", checks.stream().map(ServiceInstance::fields).toList())
                .map();
    }

    private static Map<String, Object> fields(CheckState check) {
        return new JsonFields()
                .with("id", check.id())
                .with("name", check.name())
                .with("type", check.type())
                .with("of_member", check.serviceId().equals(Services.WHOLE_MEMBER))
                .with("status", check.status().text())
                .with("notes", check.notes())
                .with("output", check.output())
                .map();
    }

    /** Returns a text for people: {@code web on shop-1 at 10.0.0.1:8080, passing}. */
    @Override
    public String toString() {
        return service.id() + " on " + member + " at " + authority() + ", " + status().text();
    }
}
