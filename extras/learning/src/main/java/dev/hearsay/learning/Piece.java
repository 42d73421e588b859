package dev.hearsay.learning;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The reply to a {@link Pull}: a status byte, then the offer's version, age and file length, big-endian, and then the content. */
final class Piece {
    /** Where the content begins. */
    static final int START = 1 + 2 * Long.BYTES + Integer.BYTES;

    /** The length of a part of the file. Part of the wire format. */
    static final int FILE_BYTES = 1 << 19;

    static final byte CONTENT = 0;

    // With these, nothing follows the status.
    static final byte NO_MODEL = 1;
    static final byte REPLACED = 2;

    /** The header of the offer's file follows the status. */
    static final byte OTHER_LAYOUT = 3;

    final byte[] bytes;
    final long version;
    final long age;
    final int fileBytes;

    private Piece(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes).position(1);
        this.bytes = bytes;
        this.version = in.getLong();
        this.age = in.getLong();
        this.fileBytes = in.getInt();
    }

    /** Throws {@link IllegalArgumentException} unless the reply has content. */
    static Piece decode(byte[] reply) {
        Piece piece = reply.length >= START && reply[0] == CONTENT ? new Piece(reply) : null;
        if (piece == null
                || piece.version == Pull.ANY
                || piece.age < 0
                || piece.fileBytes <= 0
                || piece.fileBytes > Tensors.MAX_BYTES) {
            throw malformed();
        }
        return piece;
    }

    static IllegalArgumentException malformed() {
        return new IllegalArgumentException("its reply is malformed");
    }

    /** Returns a reply with room for its content. */
    static byte[] allocate(long version, long age, int fileBytes, int contentBytes) {
        return ByteBuffer.allocate(START + contentBytes)
                .put(CONTENT)
                .putLong(version)
                .putLong(age)
                .putInt(fileBytes)
                .array();
    }

    static byte[] otherLayout(Tensors offer) {
        int length = offer.header.dataStart();
        return ByteBuffer.allocate(1 + length)
                .put(OTHER_LAYOUT)
                .put(offer.file, 0, length)
                .array();
    }

    static Header headerIn(byte[] otherLayout) {
        return Header.parse(Arrays.copyOfRange(otherLayout, 1, otherLayout.length));
    }

    /** Returns the number of parts in a file. */
    static int partsOf(int fileBytes) {
        return (fileBytes + FILE_BYTES - 1) / FILE_BYTES;
    }

    /** Returns the length of one of them. */
    static int partBytes(int fileBytes, int index) {
        return Math.min(FILE_BYTES, fileBytes - index * FILE_BYTES);
    }

    int contentBytes() {
        return bytes.length - START;
    }
}
