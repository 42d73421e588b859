package dev.hearsay.api.internal;

import dev.hearsay.core.Bytes;
import java.util.Arrays;

/** Text whose length counts in bytes of UTF-8. */
public final class Utf8Text {
    private Utf8Text() {}

    /** Returns the text if it has at most {@code maxBytes}; else its whole characters within {@code keptBytes}, and the ellipsis. */
    public static String cut(String text, int maxBytes, int keptBytes, String ellipsis) {
        if (text.length() <= maxBytes / 3) {
            return text;
        }
        byte[] utf8 = Bytes.of(text).toArray();
        if (utf8.length <= maxBytes) {
            return text;
        }
        int end = keptBytes;
        while ((utf8[end] & 0xC0) == 0x80) { // inside a character
            end--;
        }
        return Bytes.adopt(Arrays.copyOf(utf8, end)).text() + ellipsis;
    }
}
