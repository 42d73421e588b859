package dev.hearsay.node.service;

import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.feature.ReservedFacts;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells the others about one service, or about itself as a whole. docs/internals/wire.md has the format.
 *
 * @param service null for the member as a whole
 * @param checks as of their last change of status
 */
public record ServiceFact(@Nullable Service service, List<CheckState> checks) {
    static final Bytes INCARNATION = ReservedFacts.SERVICES_INCARNATION;

    private static final String PREFIX = ReservedFacts.SERVICE_PREFIX;
    private static final int VERSION = 1;

    static Bytes key(String serviceId) {
        return Bytes.of(PREFIX + serviceId);
    }

    /** Returns null for the key of another kind of fact. */
    static @Nullable String serviceId(Bytes key) {
        String text = key.text();
        return text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : null;
    }

    Bytes encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(VERSION);
        if (service != null) {
            write(out, service.name(), service.address());
            write(out, service.port());
            write(out, service.tags().size());
            service.tags().forEach(tag -> write(out, tag));
            write(out, service.meta().size());
            service.meta().forEach((key, value) -> write(out, key, value));
            write(out, service.weights().passing());
            write(out, service.weights().warning());
        }
        write(out, checks.size());
        for (CheckState check : checks) {
            write(out, check.id(), check.name(), check.type(), check.status().text(), check.notes(), check.output());
        }
        return Bytes.adopt(out.toByteArray());
    }

    private static void write(ByteArrayOutputStream out, int number) {
        out.write(number >>> 8);
        out.write(number);
    }

    private static void write(ByteArrayOutputStream out, String... texts) {
        for (String text : texts) {
            Bytes utf8 = Bytes.of(text);
            write(out, utf8.length());
            out.writeBytes(utf8.toArray());
        }
    }

    /** Returns null if the value is malformed or has another version. Bytes after the end belong to a later release. */
    static @Nullable ServiceFact decode(String serviceId, Bytes value) {
        ByteBuffer in = ByteBuffer.wrap(value.toArray());
        try {
            if (in.get() != VERSION) {
                return null;
            }
            Service service = serviceId.isEmpty() ? null : service(serviceId, in);
            List<CheckState> checks = new ArrayList<>();
            int count = in.getChar();
            if (count > Registration.MAX_CHECKS + 1) { // one is maintenance
                return null;
            }
            for (int i = 0; i < count; i++) {
                checks.add(new CheckState(
                        text(in), text(in), serviceId, text(in), HealthStatus.of(text(in)), text(in), text(in)));
            }
            return new ServiceFact(service, List.copyOf(checks));
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return null;
        }
    }

    private static Service service(String id, ByteBuffer in) {
        String name = text(in);
        String address = text(in);
        int port = in.getChar();
        List<String> tags = new ArrayList<>();
        for (int left = in.getChar(); left > 0; left--) {
            tags.add(text(in));
        }
        Map<String, String> meta = new TreeMap<>();
        for (int left = in.getChar(); left > 0; left--) {
            meta.put(text(in), text(in));
        }
        return new Service(id, name, address, port, tags, meta, new Service.Weights(in.getChar(), in.getChar()));
    }

    private static String text(ByteBuffer in) {
        byte[] utf8 = new byte[in.getChar()];
        in.get(utf8);
        return utf8.length == 0 ? "" : Bytes.adopt(utf8).text();
    }
}
