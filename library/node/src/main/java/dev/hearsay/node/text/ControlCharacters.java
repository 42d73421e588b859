package dev.hearsay.node.text;

import java.util.HexFormat;

/** Escapes text from other members, so that it can neither forge a log line nor command a terminal. */
public final class ControlCharacters {
    private ControlCharacters() {}

    /** Returns the text on one line, with control characters escaped as in Java. Ordinary text is returned as it is. */
    public static String escape(String text) {
        StringBuilder out = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isControl(c)) {
                out = (out == null ? new StringBuilder().append(text, 0, i) : out).append(escaped(c));
            } else if (out != null) {
                out.append(c);
            }
        }
        return out == null ? text : out.toString();
    }

    /** Escapes all but printable ASCII. For an error about text that must be ASCII, where the wrong character may be invisible. */
    public static String escapeToAscii(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            out.append(c >= ' ' && c <= '~' ? String.valueOf(c) : escaped(c));
        }
        return out.toString();
    }

    /** Returns whether a character moves the cursor, ends a line, or reorders the text behind it. */
    public static boolean isControl(char c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }

    private static String escaped(char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(c);
        };
    }
}
