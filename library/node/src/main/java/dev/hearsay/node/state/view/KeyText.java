package dev.hearsay.node.state.view;

import dev.hearsay.core.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Converts keys to text and back, without loss. Other programs may write keys that are not UTF-8. Each undecodable byte
 * becomes a lone surrogate, U+DC80 to U+DCFF, which no valid text has. So different keys have different texts.
 */
public final class KeyText {
    private static final char FIRST_ESCAPE = 0xDC80;
    private static final char LAST_ESCAPE = 0xDCFF;
    private static final int BYTE = 0xFF;

    /** What an ordinary decoder makes of a malformed byte. */
    private static final char REPLACEMENT = 0xFFFD;

    private KeyText() {}

    /** Returns the text of a key. */
    public static String text(Bytes key) {
        String plain = key.text();
        return plain.indexOf(REPLACEMENT) < 0 ? plain : escaped(key);
    }

    private static String escaped(Bytes key) {
        ByteBuffer in = ByteBuffer.wrap(key.toArray());
        CharBuffer out = CharBuffer.allocate(in.remaining());
        CharsetDecoder decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        for (CoderResult result = decoder.decode(in, out, true);
                result.isError();
                result = decoder.reset().decode(in, out, true)) {
            for (int i = result.length(); i > 0; i--) {
                out.put((char) (0xDC00 | (in.get() & BYTE)));
            }
        }
        return out.flip().toString();
    }

    /**
     * Returns the bytes of a key.
     *
     * @throws IllegalArgumentException for a lone surrogate that stands for no byte
     */
    public static Bytes bytes(String key) {
        if (!hasSurrogate(key)) {
            return Bytes.of(key);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(key.length());
        int from = 0;
        for (int i = 0; i < key.length(); i++) {
            boolean escape = key.charAt(i) >= FIRST_ESCAPE
                    && key.charAt(i) <= LAST_ESCAPE
                    && (i == 0 || !Character.isHighSurrogate(key.charAt(i - 1)));
            if (escape) {
                bytes.writeBytes(utf8("key", key.substring(from, i)));
                bytes.write(key.charAt(i) & BYTE);
                from = i + 1;
            }
        }
        bytes.writeBytes(utf8("key", key.substring(from)));
        return Bytes.adopt(bytes.toByteArray());
    }

    /**
     * Checks and returns a collection's name.
     *
     * @throws IllegalArgumentException if UTF-8 cannot encode it, so that others would see another name
     */
    public static String name(String name) {
        if (hasSurrogate(name)) {
            utf8("name", name);
        }
        return name;
    }

    private static boolean hasSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static byte[] utf8(String what, String text) {
        try {
            ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    what + " '" + text + "' is not valid text: it has half a surrogate pair, which UTF-8 cannot encode",
                    e);
        }
    }
}
