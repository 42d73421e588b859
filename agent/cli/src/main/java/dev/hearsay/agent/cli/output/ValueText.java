package dev.hearsay.agent.cli.output;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.http.json.JsonBytes;
import dev.hearsay.core.Bytes;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats the values of shared state: as text if their bytes are UTF-8, and otherwise in Base64. */
public final class ValueText {
    private ValueText() {}

    /** Decodes the bytes as UTF-8; null if they are malformed. */
    public static @Nullable String text(byte[] bytes) {
        return JsonBytes.text(Bytes.of(bytes));
    }

    public static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Formats a value for a line with others. Line breaks and terminal control characters are escaped. */
    public static String cell(byte[] bytes, boolean asBase64) {
        String text = asBase64 ? null : text(bytes);
        return text == null ? "base64:" + base64(bytes) : cell(text);
    }

    /** Formats a text for a line with others. */
    public static String cell(String text) {
        return PlainText.line(text);
    }

    /** Puts a value into JSON: under {@code name} if the bytes are text, and otherwise under {@code base64}. */
    public static void put(Map<String, Object> json, String name, byte[] bytes, boolean asBase64) {
        String text = asBase64 ? null : text(bytes);
        if (text == null) {
            json.put(name.equals("value") ? "base64" : name + "_base64", base64(bytes));
        } else {
            json.put(name, text);
        }
    }
}
