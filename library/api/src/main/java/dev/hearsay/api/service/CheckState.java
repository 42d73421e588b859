package dev.hearsay.api.service;

import dev.hearsay.api.internal.Utf8Text;

/**
 * What a check says. Immutable.
 *
 * @param id unique within its member
 * @param name for people
 * @param serviceId the service it belongs to, or {@link Services#WHOLE_MEMBER}
 * @param type a {@link CheckTarget#type()}, or {@code maintenance}; empty for {@link #MEMBER_HEALTH}
 * @param status its verdict
 * @param notes from its registration, or the reason for maintenance; cut like the output
 * @param output why it has this status; cut to {@value #MAX_OUTPUT_BYTES} bytes
 */
public record CheckState(
        String id, String name, String serviceId, String type, HealthStatus status, String notes, String output) {
    /** The longest output, in bytes of UTF-8. */
    public static final int MAX_OUTPUT_BYTES = 512;

    /** The id of the check that passes while the member is alive or suspect. */
    public static final String MEMBER_HEALTH = "serfHealth";

    /** The id of the critical check that a member has during maintenance. */
    public static final String MEMBER_MAINTENANCE = "_node_maintenance";

    /** Followed by the id of a service, this is the id of the critical check that it has during maintenance. */
    public static final String SERVICE_MAINTENANCE = "_service_maintenance:";

    /** Cuts notes and output. */
    public CheckState {
        notes = cut(notes);
        output = cut(output);
    }

    private static String cut(String text) {
        return Utf8Text.cut(text, MAX_OUTPUT_BYTES, MAX_OUTPUT_BYTES - "...".length(), "...");
    }
}
