package dev.hearsay.node.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/** The types of a link's chunks, each in its first byte, and the fields that they share. */
public final class Chunks {
    static final byte HELLO = 1;
    static final byte WELCOME = 2;
    static final byte REFUSE = 3;
    static final byte FIRST = 4;
    static final byte MORE = 5;
    static final byte IDLE = 6;
    static final byte STAY = 7;
    static final byte BYE = 8;

    private Chunks() {}

    static byte[] hello(String from, String to) {
        byte[] opener = from.getBytes(UTF_8);
        byte[] acceptor = to.getBytes(UTF_8);
        return ByteBuffer.allocate(2 + opener.length + acceptor.length)
                .putShort((short) opener.length)
                .put(opener)
                .put(acceptor)
                .array();
    }

    /** Reads a length of two bytes, and so many bytes. */
    public static byte[] field(ByteBuffer chunk) {
        byte[] bytes = new byte[Short.toUnsignedInt(chunk.getShort())];
        chunk.get(bytes);
        return bytes;
    }

    /** Reads the rest as text. */
    public static String text(ByteBuffer chunk) {
        if (!chunk.hasRemaining()) {
            return "";
        }
        byte[] bytes = new byte[chunk.remaining()];
        chunk.get(bytes);
        return new String(bytes, UTF_8);
    }
}
