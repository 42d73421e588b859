package dev.hearsay.core;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An immutable byte string: metadata, payloads, anything the core carries without looking inside. */
public final class Bytes {
    /** No bytes at all. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    /** {@link #toString} shows at most this many bytes. */
    private static final int MAX_SHOWN = 512;

    private final byte[] content;
    private int hash;

    private Bytes(byte[] content) {
        this.content = content;
    }

    /** Copies the given bytes. */
    public static Bytes of(byte... content) {
        requireNonNull(content, "content is null");
        return content.length == 0 ? EMPTY : new Bytes(content.clone());
    }

    /** Takes the array over without a copy: the caller must never write to it again. */
    public static Bytes adopt(byte[] content) {
        requireNonNull(content, "content is null");
        return content.length == 0 ? EMPTY : new Bytes(content);
    }

    /** Returns the bytes of a text, in UTF-8. */
    public static Bytes of(String text) {
        return adopt(requireNonNull(text, "text is null").getBytes(StandardCharsets.UTF_8));
    }

    /** Number of bytes. */
    public int length() {
        return content.length;
    }

    /** Returns the byte at the index, 0 to {@code length() - 1}. */
    public byte at(int index) {
        return content[index];
    }

    /** Returns a copy of the bytes. */
    public byte[] toArray() {
        return content.clone();
    }

    /** Returns the array itself, for reading. */
    byte[] content() {
        return content;
    }

    /** Copies all bytes into the target, beginning at that index. */
    public void copyTo(byte[] target, int index) {
        requireNonNull(target, "target is null");
        System.arraycopy(content, 0, target, index, content.length);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof Bytes that && Arrays.equals(content, that.content));
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Arrays.hashCode(content);
        }
        return hash;
    }

    /** Decodes all bytes as UTF-8. Malformed sequences become U+FFFD. */
    public String text() {
        return new String(content, StandardCharsets.UTF_8);
    }

    /** Returns all bytes in lower-case hexadecimal, two digits a byte. */
    public String hex() {
        return hex(content);
    }

    /**
     * Returns a form for people: the text if the bytes are printable UTF-8, otherwise {@link #hex()}. More than
     * {@value #MAX_SHOWN} bytes are cut short, and their length is added. Programs should use {@link #text()},
     * {@link #hex()} or {@link #toArray()}, whose form does not depend on the content.
     */
    @Override
    public String toString() {
        int shown = Math.min(content.length, MAX_SHOWN);
        while (shown < content.length && shown > MAX_SHOWN - 4 && (content[shown] & 0xC0) == 0x80) {
            shown--; // Not in the middle of a character.
        }
        byte[] first = shown == content.length ? content : Arrays.copyOf(content, shown);
        String text = new String(first, StandardCharsets.UTF_8);
        String readable = isText(text, first) ? text : hex(first);
        return shown == content.length ? readable : readable + "... (" + content.length + " bytes)";
    }

    /**
     * Returns whether the text stands for just these bytes, and has no control characters but tabs and ends of lines.
     */
    private static boolean isText(String text, byte[] bytes) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean control = c < ' ' || (c >= 0x7F && c < 0xA0);
            if (control && c != '\t' && c != '\n' && c != '\r') {
                return false;
            }
        }
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes);
    }

    private static String hex(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length * 2);
        for (byte b : bytes) {
            text.append(Character.forDigit(b >> 4 & 0xF, 16)).append(Character.forDigit(b & 0xF, 16));
        }
        return text.toString();
    }
}
