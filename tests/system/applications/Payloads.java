package system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/** Payloads of any size that show damage: a label, the size, and random bytes that the label determines. */
@NullMarked
final class Payloads {
    private static final int MAX_HEADER_BYTES = 128;

    private Payloads() {}

    /** Returns {@code size} bytes, or as many as the header needs. */
    static byte[] of(String label, int size) {
        byte[] header = (label + "|" + size + "|").getBytes(UTF_8);
        byte[] payload = new byte[Math.max(size, header.length)];
        new SplittableRandom(label.hashCode()).nextBytes(payload);
        System.arraycopy(header, 0, payload, 0, header.length);
        return payload;
    }

    /** Returns the label, and records any damage in the history. */
    static String label(byte[] payload) {
        String[] header = new String(payload, 0, Math.min(payload.length, MAX_HEADER_BYTES), UTF_8).split("\\|", 3);
        if (header.length < 3
                || !header[1].matches("\\d{1,8}")
                || !Arrays.equals(payload, of(header[0], Integer.parseInt(header[1])))) {
            History.record("damaged", Map.of("label", header[0], "size", payload.length));
        }
        return header[0];
    }
}
