package dev.hearsay.agent.tasks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.internal.Utf8Text;
import dev.hearsay.wire.Sha256;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Checks, cuts and makes up the texts of the board. Lengths are bytes of UTF-8, which follow tokens better than characters do. */
public final class Texts {
    /** Digits and letters that cannot be mistaken for each other. */
    private static final String ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz";

    private Texts() {}

    /** Returns the text, or its first whole characters within that many bytes and an ellipsis. */
    public static String cut(String text, int maxBytes) {
        return Utf8Text.cut(text, maxBytes, maxBytes, "…");
    }

    /** Returns that many random digits and lower-case letters. */
    public static String random(RandomGenerator random, int length) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return text.toString();
    }

    /** Returns a short hash, which is the same in every release. */
    public static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(text.getBytes(UTF_8)), 0, 8);
    }

    /** Returns a constant as users write it. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the constant that a user means, or refuses the text with a list of the choices. */
    public static <E extends Enum<E>> E choice(String name, String text, E[] choices) {
        for (E choice : choices) {
            if (choice.name().equalsIgnoreCase(text.strip().replace('-', '_'))) {
                return choice;
            }
        }
        throw new Refusal("There is no " + name + " " + Refusal.quote(text) + ". Use one of: "
                + Arrays.stream(choices).map(Texts::word).collect(Collectors.joining(", ")) + ".");
    }

    /** Returns a text that may be empty, or refuses it as too long. */
    static String optional(String name, String text, int maxBytes) {
        if (text.isBlank()) {
            return "";
        }
        check(name, text, maxBytes);
        return text;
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
