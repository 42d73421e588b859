package dev.hearsay.agent;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes text from other members safe to print: it can neither forge a line nor command a terminal. Escaping twice changes nothing. */
public final class PlainText {
    private static final Pattern TO_ESCAPE = Pattern.compile("[^\\t\\n]+|\\n(?=[^ \\t\\n])");

    private PlainText() {}

    /** Returns the text on one line, with control characters escaped as in Java. Ordinary text is returned as it is. */
    public static String line(String text) {
        StringBuilder out = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isControl(c)) {
                out = (out == null ? new StringBuilder().append(text, 0, i) : out).append(escape(c));
            } else if (out != null) {
                out.append(c);
            }
        }
        return out == null ? text : out.toString();
    }

    /** Escapes text that may have several lines. It keeps tabs, and the line feeds before indented or empty lines: those cannot pass for a message. */
    public static String block(String text) {
        return TO_ESCAPE.matcher(text).replaceAll(part -> Matcher.quoteReplacement(line(part.group())));
    }

    /** Returns whether a character moves the cursor, ends a line, or reorders the text behind it. */
    public static boolean isControl(char c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }

    private static String escape(char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(c);
        };
    }
}
