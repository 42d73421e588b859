package dev.hearsay.learning;

import java.util.List;

/**
 * One entry of a header.
 *
 * @param begin where its data begins, in bytes from the end of the header
 * @param end where its data ends
 */
record Tensor(String name, DType type, List<Long> shape, long begin, long end) {
    private static final int MAX_QUOTED = 200;

    /** Returns the number of elements, once the header has been checked. */
    int count() {
        return (int) ((end - begin) * Byte.SIZE / type.bits);
    }

    /** Returns type and shape, such as {@code F32 [64, 784]}. */
    String form() {
        return type + " " + shape;
    }

    /** Names a tensor in a message. The name may come from another member, so it is cut, and cannot begin a line. */
    static String label(String name) {
        return "tensor '" + printable(name) + "'";
    }

    /** Cuts a text, and hides the characters that move the cursor, end a line, or reorder what follows. */
    static String printable(String text) {
        String start = text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text;
        StringBuilder shown = new StringBuilder(start.length());
        for (int i = 0; i < start.length(); i++) {
            char c = start.charAt(i);
            boolean unsafe = Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
            shown.append(unsafe ? '?' : c);
        }
        return shown.toString();
    }

    static IllegalArgumentException invalid(String name, String cause) {
        return new IllegalArgumentException(label(name) + " " + cause);
    }
}
