package dev.hearsay.node.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.wire.binary.BinaryWriter;

/** The types of a link's chunks, each in its first byte. */
final class ChunkTypes {
    static final byte HELLO = 1;
    static final byte WELCOME = 2;
    static final byte REFUSE = 3;
    static final byte FIRST = 4;
    static final byte MORE = 5;
    static final byte IDLE = 6;
    static final byte STAY = 7;
    static final byte BYE = 8;

    // A Path takes these out of the stream.
    static final byte BEGIN = 9;
    static final byte RESUME = 10;
    static final byte END = 11;

    private ChunkTypes() {}

    static byte[] hello(String from, String to) {
        return new BinaryWriter().text(from).raw(to.getBytes(UTF_8)).toArray();
    }
}
