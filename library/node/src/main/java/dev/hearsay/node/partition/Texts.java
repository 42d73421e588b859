package dev.hearsay.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;

/** Texts in the messages of partitions: a length of two bytes, then UTF-8. */
final class Texts {
    static final int MAX_BYTES = Character.MAX_VALUE;

    private Texts() {}

    /** Returns the texts, followed by the rest. */
    static byte[] encode(List<String> texts, byte[] rest) {
        List<byte[]> encoded = texts.stream().map(text -> text.getBytes(UTF_8)).toList();
        ByteBuffer out = ByteBuffer.allocate(rest.length
                + encoded.stream()
                        .mapToInt(text -> Character.BYTES + text.length)
                        .sum());
        encoded.forEach(text -> out.putChar((char) text.length).put(text));
        return out.put(rest).array();
    }

    static String read(ByteBuffer in) {
        byte[] text = new byte[in.getChar()];
        in.get(text);
        return new String(text, UTF_8);
    }

    static byte[] rest(ByteBuffer in) {
        byte[] rest = new byte[in.remaining()];
        in.get(rest);
        return rest;
    }

    /** Returns the bytes behind a first byte that says what they are. */
    static byte[] tagged(int tag, byte[] bytes) {
        return ByteBuffer.allocate(1 + bytes.length).put((byte) tag).put(bytes).array();
    }
}
