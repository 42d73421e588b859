package dev.hearsay.agent.service;

import dev.hearsay.api.service.Check;

/**
 * A check that is defined apart from its service.
 *
 * @param serviceId the id of its service, or {@link dev.hearsay.api.service.Services#WHOLE_MEMBER}
 * @param check with an id and a name
 */
public record CheckDefinition(String serviceId, Check check) {
    /** The id and the name of such a check are each other's default. */
    static Check named(Check check) {
        String id = check.id().isEmpty() ? check.name() : check.id();
        return check.withId(id).withName(check.name().isEmpty() ? id : check.name());
    }
}
