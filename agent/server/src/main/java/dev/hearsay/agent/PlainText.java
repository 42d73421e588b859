package dev.hearsay.agent;

import dev.hearsay.node.text.ControlCharacters;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes text from other members safe to print: it can neither forge a line nor command a terminal. Escaping twice changes nothing. */
public final class PlainText {
    private static final Pattern TO_ESCAPE = Pattern.compile("[^\\t\\n]+|\\n(?=[^ \\t\\n])");

    private PlainText() {}

    /** Returns the text on one line, with control characters escaped as in Java. Ordinary text is returned as it is. */
    public static String line(String text) {
        return ControlCharacters.escape(text);
    }

    /** Escapes text that may have several lines. It keeps tabs, and the line feeds before indented or empty lines: those cannot pass for a message. */
    public static String block(String text) {
        return TO_ESCAPE.matcher(text).replaceAll(part -> Matcher.quoteReplacement(line(part.group())));
    }

    /** Returns whether a character moves the cursor, ends a line, or reorders the text behind it. */
    public static boolean isControl(char c) {
        return ControlCharacters.isControl(c);
    }
}
