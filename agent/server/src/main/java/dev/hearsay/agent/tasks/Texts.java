package dev.hearsay.agent.tasks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.internal.Utf8;
import java.util.random.RandomGenerator;

/** Checks, cuts and makes up the texts of the board. Lengths are bytes of UTF-8, which follow tokens better than characters do. */
public final class Texts {
    /** Digits and letters that cannot be mistaken for each other. */
    private static final String ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz";

    private Texts() {}

    /** Returns the text, or its first whole characters within that many bytes and an ellipsis. */
    public static String cut(String text, int maxBytes) {
        return Utf8.cut(text, maxBytes, maxBytes, "…");
    }

    /** Returns that many random digits and lower-case letters. */
    public static String random(RandomGenerator random, int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return text.toString();
    }

    /** Refuses a text that is blank or too long. */
    static void check(String name, String text, int maxBytes) {
        if (text.isBlank()) {
            throw new Refusal(name + " is empty. Write at least a word.");
        }
        int bytes = text.getBytes(UTF_8).length;
        if (bytes > maxBytes) {
            throw new Refusal(name + " has " + bytes + " bytes, and the limit is " + maxBytes
                    + ". Shorten it, or put the text into a file and name that.");
        }
    }
}
