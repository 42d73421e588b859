package dev.hearsay.agent.config;

import java.util.ArrayList;
import java.util.List;

/** The syntax of {@code exec=COMMAND} in {@code retry_join}. */
public final class SeedCommand {
    private static final String PREFIX = "exec=";

    private SeedCommand() {}

    /** Returns whether an entry is a command instead of an address. */
    public static boolean matches(String entry) {
        return entry.strip().regionMatches(true, 0, PREFIX, 0, PREFIX.length());
    }

    /**
     * Returns the program and its arguments. White space separates them, except within single or double quotes.
     *
     * @throws IllegalArgumentException if there is no program, or a quote is not closed
     */
    public static List<String> words(String entry) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        String text = entry.strip() + " ";
        for (int i = PREFIX.length(); i < text.length(); i++) {
            char next = text.charAt(i);
            if (quote == 0 && Character.isWhitespace(next)) {
                if (begun) {
                    words.add(word.toString());
                }
                word.setLength(0);
            } else if (quote == 0 && (next == '"' || next == '\'')) {
                quote = next;
            } else if (next == quote) {
                quote = 0;
            } else {
                word.append(next);
            }
            begun = !Character.isWhitespace(next);
        }
        if (quote != 0) {
            throw new IllegalArgumentException("the command after exec= lacks a closing " + quote);
        }
        if (words.isEmpty()) {
            throw new IllegalArgumentException("write a program after exec=");
        }
        return List.copyOf(words);
    }
}
