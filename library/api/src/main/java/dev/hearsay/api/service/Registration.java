package dev.hearsay.api.service;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Require;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A service with its checks. Immutable.
 *
 * @param service what is offered
 * @param checks at most {@value #MAX_CHECKS}. As in Consul, a check without an id gets {@code service:ID}, or {@code service:ID:1} and so
 *     on if there are several
 */
public record Registration(Service service, List<Check> checks) {
    /** The most checks of one service, and the most of a member as a whole. */
    public static final int MAX_CHECKS = 32;

    /**
     * Gives the checks their ids and names.
     *
     * @throws IllegalArgumentException if there are too many, or if two have the same id
     */
    public Registration {
        requireNonNull(service, "service is null");
        Require.range(
                "number of checks", requireNonNull(checks, "checks is null").size(), 0, MAX_CHECKS);
        Map<String, Check> named = new LinkedHashMap<>();
        for (Check given : checks) {
            Check check = requireNonNull(given, "one of the checks is null");
            if (check.id().isEmpty()) {
                check = check.withId("service:" + service.id() + (checks.size() == 1 ? "" : ":" + (named.size() + 1)));
            }
            if (check.name().isEmpty()) {
                check = check.withName("Service '" + service.name() + "' check");
            }
            if (named.put(check.id(), check) != null) {
                throw new IllegalArgumentException("two checks have the id '" + check.id() + "': give each its own");
            }
        }
        checks = List.copyOf(named.values());
    }
}
