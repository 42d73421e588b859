package dev.hearsay.net.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.List;

/** The two messages of gRPC's {@code health.proto}. Each has one field, which does not justify a dependency on Protobuf. */
final class GrpcHealth {
    static final String SERVING = "SERVING";

    private static final List<String> STATUSES = List.of("UNKNOWN", SERVING, "NOT_SERVING", "SERVICE_UNKNOWN");
    private static final List<String> CODES = List.of(
            "OK",
            "CANCELLED",
            "UNKNOWN",
            "INVALID_ARGUMENT",
            "DEADLINE_EXCEEDED",
            "NOT_FOUND",
            "ALREADY_EXISTS",
            "PERMISSION_DENIED",
            "RESOURCE_EXHAUSTED",
            "FAILED_PRECONDITION",
            "ABORTED",
            "OUT_OF_RANGE",
            "UNIMPLEMENTED",
            "INTERNAL",
            "UNAVAILABLE",
            "DATA_LOSS",
            "UNAUTHENTICATED");

    /** A flag for compression, then the length. */
    private static final int PREFIX_BYTES = 5;

    private static final int SERVICE_TAG = 0x0A;
    private static final int STATUS_TAG = 0x08;

    private GrpcHealth() {}

    static byte[] request(String service) {
        byte[] name = service.getBytes(UTF_8);
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.write(SERVICE_TAG);
        int length = name.length;
        for (; length > 0x7F; length >>>= 7) {
            message.write(length | 0x80);
        }
        message.write(length);
        message.writeBytes(name);
        return ByteBuffer.allocate(PREFIX_BYTES + message.size())
                .put((byte) 0)
                .putInt(message.size())
                .put(message.toByteArray())
                .array();
    }

    /** Protobuf writes field 1 first, and omits it if it is zero. */
    static String servingStatus(byte[] response) {
        boolean present =
                response.length >= PREFIX_BYTES + 2 && response[0] == 0 && response[PREFIX_BYTES] == STATUS_TAG;
        return name(STATUSES, present ? response[PREFIX_BYTES + 1] : 0);
    }

    /** Describes a failed call. The message is percent-encoded; a wrongly encoded one is shown as it is. */
    static String error(int code, String message) {
        String text;
        try {
            text = URLDecoder.decode(message.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            text = message;
        }
        return name(CODES, code) + (text.isEmpty() ? "" : ": " + text);
    }

    private static String name(List<String> names, int number) {
        return number >= 0 && number < names.size() ? names.get(number) : "code " + number;
    }
}
