package dev.hearsay.agent.service;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Services;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What configuration files define. Immutable.
 *
 * @param services by id, each with all its checks
 * @param memberChecks the checks of the member as a whole
 */
public record ConfiguredServices(Map<String, Registration> services, List<Check> memberChecks) {
    /** No services and no checks. */
    public static final ConfiguredServices NONE = new ConfiguredServices(Map.of(), List.of());

    /** Returns the checks of a service, or of the whole member. */
    List<Check> checks(String serviceId) {
        Registration registration = services.get(serviceId);
        return registration != null ? registration.checks() : serviceId.isEmpty() ? memberChecks : List.of();
    }

    /** Returns the id of each check's service, by the id of the check. */
    Map<String, String> checkOwners() {
        Map<String, String> owners = new LinkedHashMap<>();
        memberChecks.forEach(check -> owners.put(check.id(), Services.WHOLE_MEMBER));
        services.forEach((id, registration) -> registration.checks().forEach(check -> owners.put(check.id(), id)));
        return owners;
    }
}
