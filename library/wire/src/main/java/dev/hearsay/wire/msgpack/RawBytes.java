package dev.hearsay.wire.msgpack;

import dev.hearsay.core.Bytes;

/** A byte string that is written piece by piece, of a length known beforehand. */
public final class RawBytes {
    public final RawWriter writer;
    private final byte[] content;

    public RawBytes(int length) {
        content = new byte[length];
        writer = new RawWriter(content, 0);
    }

    /** Returns the bytes. Nothing may be written afterwards. */
    public Bytes bytes() {
        if (writer.position() != content.length) {
            throw new IllegalStateException(
                    writer.position() + " bytes were written where " + content.length + " were expected");
        }
        return Bytes.adopt(content);
    }
}
