package dev.hearsay.node.service;

import static dev.hearsay.wire.binary.Width.U16;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.feature.ReservedFacts;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells the others about one service, or about itself as a whole. library/wire/design/wire-format.md has the format.
 *
 * @param service null for the member as a whole
 * @param checks as of their last change of status
 */
public record ServiceFact(@Nullable Service service, List<CheckState> checks) {
    static final Bytes INCARNATION = ReservedFacts.SERVICES_INCARNATION;

    private static final String PREFIX = ReservedFacts.SERVICE_PREFIX;
    private static final int VERSION = 1;

    /** Room in a fact for the check that maintenance adds. */
    private static final int MAINTENANCE_BYTES = 1024;

    /**
     * Throws {@link IllegalArgumentException} unless the fact fits with the longest outputs, because a status must never
     * be refused later.
     *
     * @param service null for the member as a whole
     */
    public static void checkSize(@Nullable Service service, Collection<Check> checks, int maxBytes) {
        String id = service == null ? Services.WHOLE_MEMBER : service.id();
        List<CheckState> states = checks.stream()
                .map(check -> RunningCheck.state(check, id, check.policy().initialStatus(), ""))
                .toList();
        int longest = new ServiceFact(service, states).encode().length()
                + MAINTENANCE_BYTES
                + checks.size() * CheckState.MAX_OUTPUT_BYTES;
        if (longest > maxBytes) {
            throw new IllegalArgumentException(Registry.subject(id) + " needs " + longest
                    + " bytes with tags, metadata and checks: must be at most " + maxBytes
                    + " (maxValueBytes of the shared state)");
        }
    }

    static Bytes key(String serviceId) {
        return Bytes.of(PREFIX + serviceId);
    }

    /** Returns null for the key of another kind of fact. */
    static @Nullable String serviceId(Bytes key) {
        String text = key.text();
        return text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : null;
    }

    String id() {
        return service == null ? Services.WHOLE_MEMBER : service.id();
    }

    Bytes encode() {
        BinaryWriter out = new BinaryWriter().u8(VERSION);
        if (service != null) {
            out.text(service.name()).text(service.address()).u16(service.port());
            out.list(U16, service.tags(), out::text);
            out.map(U16, service.meta(), (key, value) -> out.text(key).text(value));
            out.u16(service.weights().passing()).u16(service.weights().warning());
        }
        out.list(U16, checks, check -> {
            out.text(check.id()).text(check.name()).text(check.type());
            out.text(check.status().text()).text(check.notes()).text(check.output());
        });
        return Bytes.adopt(out.toArray());
    }

    /** Returns null if the value is malformed or has another version. Bytes after the end belong to a later release. */
    static @Nullable ServiceFact decode(String serviceId, Bytes value) {
        return BinaryReader.readOrNull(value.toArray(), in -> in.u8() == VERSION ? read(serviceId, in) : null);
    }

    private static ServiceFact read(String serviceId, BinaryReader in) {
        Service service = serviceId.isEmpty() ? null : service(serviceId, in);
        // The further check is maintenance.
        List<CheckState> checks = in.list(U16, Registration.MAX_CHECKS + 1, () -> check(serviceId, in));
        return new ServiceFact(service, List.copyOf(checks));
    }

    private static Service service(String id, BinaryReader in) {
        return new Service(
                id,
                in.text(),
                in.text(),
                in.u16(),
                in.list(U16, in::text),
                in.map(U16, in::text, in::text),
                new Service.Weights(in.u16(), in.u16()));
    }

    private static CheckState check(String serviceId, BinaryReader in) {
        return new CheckState(
                in.text(), in.text(), serviceId, in.text(), HealthStatus.of(in.text()), in.text(), in.text());
    }
}
