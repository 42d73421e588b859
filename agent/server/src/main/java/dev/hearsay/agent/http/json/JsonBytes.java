package dev.hearsay.agent.http.json;

import dev.hearsay.core.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Bytes that are usually text, in JSON: as text where they are UTF-8, and as Base64 in any case. */
public final class JsonBytes {
    private JsonBytes() {}

    /** Returns the bytes as text; null if they are not UTF-8. */
    public static @Nullable String text(Bytes bytes) {
        String text = bytes.text();
        return Bytes.of(text).equals(bytes) ? text : null;
    }

    public static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }

    /** Returns the bytes of a field, given as text or as its twin with {@code _base64}; empty if both are absent. */
    public static byte[] read(String field, @Nullable String text, @Nullable String base64) throws Problem {
        String other = field + "_base64";
        if (text != null && base64 != null) {
            throw Problem.invalid(other, field + " and " + other + " exclude each other");
        }
        if (base64 == null) {
            return text == null ? new byte[0] : text.getBytes(StandardCharsets.UTF_8);
        }
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw Problem.invalid(other, "must be Base64: " + e.getMessage());
        }
    }
}
