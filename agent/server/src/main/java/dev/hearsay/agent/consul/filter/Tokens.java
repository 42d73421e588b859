package dev.hearsay.agent.consul.filter;

import dev.hearsay.agent.consul.http.ConsulJson;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/** Reads the words, strings and symbols of a filter from left to right. */
final class Tokens {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x([0-7]\\p{XDigit})|.)");

    private final String text;
    private int at;

    Tokens(String text) {
        this.text = text;
    }

    /** Consumes this keyword or symbol if it comes next. */
    boolean take(String token) {
        skipBlanks();
        int end = at + token.length();
        if (!text.startsWith(token, at) || (inWord(at) && inWord(end))) {
            return false;
        }
        at = end;
        return true;
    }

    void expect(String token) {
        if (!take(token)) {
            throw expected(token);
        }
    }

    boolean atEnd() {
        skipBlanks();
        return at == text.length();
    }

    /** Reads a string, or the parts of {@code a.b["c"]}. Only the operator tells whether that is a value or a selector. */
    List<String> operand() {
        if (atQuote()) {
            return List.of(string());
        }
        List<String> parts = new ArrayList<>(List.of(word()));
        while (true) {
            if (take(".")) {
                parts.add(word());
            } else if (take("[")) {
                parts.add(string());
                expect("]");
            } else {
                return parts;
            }
        }
    }

    IllegalArgumentException expected(String what) {
        return new IllegalArgumentException("expected " + what + " at character " + (at + 1));
    }

    private String word() {
        int start = at;
        while (inWord(at)) {
            at++;
        }
        if (at == start) {
            throw expected("a selector or a value");
        }
        return text.substring(start, at);
    }

    private String string() {
        if (!atQuote()) {
            throw expected("a quoted string");
        }
        char quote = text.charAt(at);
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != quote) {
            end += quote == '"' && text.charAt(end) == '\\' ? 2 : 1;
        }
        if (end >= text.length()) {
            throw expected("a closing " + quote + " for the string");
        }
        try {
            String value = quote == '`'
                    ? text.substring(at + 1, end)
                    : ConsulJson.MAPPER.readValue(asJson(text.substring(at, end + 1)), String.class);
            at = end + 1;
            return value;
        } catch (JacksonException e) {
            throw expected("valid escapes, or backticks around the string");
        }
    }

    /** Go writes an ASCII character as {@code \x41}, and JSON with four digits. */
    private static String asJson(String quoted) {
        return ESCAPE.matcher(quoted).replaceAll(escape -> escape.group(1) == null ? "$0" : "\\\\" + "u00$1");
    }

    private boolean atQuote() {
        return !atEnd() && (text.charAt(at) == '"' || text.charAt(at) == '`');
    }

    private boolean inWord(int index) {
        return index < text.length()
                && (Character.isLetterOrDigit(text.charAt(index)) || "_-/".indexOf(text.charAt(index)) >= 0);
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }
}
