package dev.hearsay.wire.compression;

import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.Limits;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.Fields;
import dev.hearsay.wire.msgpack.RawReader;

/**
 * Reads the compression layer: a map with an algorithm, which must be LZW, and the compressed bytes (memberlist
 * {@code compress}). It expands them piece by piece, and the caller enforces the bound. Reusable. Not thread-safe.
 */
public final class Decompressor {
    /** The algorithm's number on the wire. */
    static final int LZW = 0;

    private final RawReader in = new RawReader();
    private final Fields fields = new Fields(in);
    private final LzwReader lzw = new LzwReader();

    /**
     * Begins with the map in those bytes, which must stay as they are until all is read.
     *
     * @return the number of compressed bytes in it
     */
    public int begin(byte[] source, int from, int to) throws WireException {
        in.reset(source, from, to);
        fields.read(Field.ALGORITHM.bit() | Field.BUFFER.bit());
        long algorithm = fields.number(Field.ALGORITHM, 0xFF);
        if (algorithm != LZW) {
            throw new WireException(
                    DropReason.UNKNOWN_COMPRESSION,
                    "compression algorithm " + algorithm + " is unknown: must be 0, LZW");
        }
        int length = fields.length(Field.BUFFER, Limits.STREAM_BYTES);
        int start = fields.start(Field.BUFFER);
        lzw.reset(source, start, start + length);
        return length;
    }

    /** Expands into the target between the two positions. Returns the number of bytes written, 0 at the end. */
    public int read(byte[] target, int from, int to) throws WireException {
        return lzw.read(target, from, to);
    }
}
