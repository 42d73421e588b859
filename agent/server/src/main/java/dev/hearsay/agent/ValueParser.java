package dev.hearsay.agent;

import dev.hearsay.node.text.Durations;
import dev.hearsay.node.text.HostPort;
import java.util.Map;

/**
 * Parses simple values of flags and files. An exception's message is the rule that the text breaks, and the caller adds where the
 * text came from. {@link HostPort}, {@link Durations} and {@link dev.hearsay.agent.log.LogLevel} follow the same convention.
 */
public final class ValueParser {
    private ValueParser() {}

    /**
     * Parses a whole number within a range, both ends included.
     *
     * @throws IllegalArgumentException with the rule, for any other text
     */
    public static long number(String text, long least, long most) {
        if (!text.matches("-?[0-9]{1,18}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw new IllegalArgumentException("must be a whole number from " + least + " to " + most);
        }
        return Long.parseLong(text);
    }

    /**
     * Parses {@code key=value}, where the key is not empty.
     *
     * @throws IllegalArgumentException with the rule, for any other text
     */
    public static Map.Entry<String, String> pair(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new IllegalArgumentException("write key=value");
        }
        return Map.entry(text.substring(0, equals), text.substring(equals + 1));
    }
}
