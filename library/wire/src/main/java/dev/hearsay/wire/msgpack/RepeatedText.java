package dev.hearsay.wire.msgpack;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Decodes a text that is mostly the same as the last one, such as the name of an event. Repetitions share one string, with its hash. */
public final class RepeatedText {
    private byte[] bytes = {};
    private String text = "";

    /** Decodes as {@link Utf8#strict} does. */
    public @Nullable String decode(byte[] source, int from, int length) {
        if (!Arrays.equals(bytes, 0, bytes.length, source, from, from + length)) {
            String decoded = Utf8.strict(source, from, length);
            if (decoded == null) {
                return null;
            }
            bytes = Arrays.copyOfRange(source, from, from + length);
            // Other packets, and other nodes of this process, share it too.
            text = decoded.intern();
        }
        return text;
    }
}
