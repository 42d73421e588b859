package dev.hearsay.node.text;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Text files as people save them: UTF-8, and UTF-16 as Notepad and PowerShell write it. */
public final class UnicodeText {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private UnicodeText() {}

    /**
     * The text, without a byte-order mark.
     *
     * @throws CharacterCodingException if it is in another encoding
     */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    /** Returns the same for a stream that may never end. Blocks until its first character has come. */
    public static Reader reader(InputStream stream) throws IOException {
        PushbackInputStream in = new PushbackInputStream(stream, 2);
        byte[] start = in.readNBytes(2);
        in.unread(start);
        Reader reader =
                new BufferedReader(new InputStreamReader(in, charset(start).newDecoder()));
        reader.mark(1);
        if (reader.read() != BYTE_ORDER_MARK) {
            reader.reset();
        }
        return reader;
    }

    /** As YAML 1.2 tells them apart, section 5.2: by the mark, else by the zero beside the first character, which is ASCII. */
    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        if ((bytes[0] == 0 && bytes[1] > 0) || (bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF)) {
            return StandardCharsets.UTF_16BE;
        }
        if ((bytes[1] == 0 && bytes[0] > 0) || (bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE)) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }
}
