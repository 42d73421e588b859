package dev.hearsay.wire.compression;

import dev.hearsay.wire.message.Kind;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.RawWriter;
import dev.hearsay.wire.msgpack.ValueSizes;

/**
 * Writes the compression layer, including its kind byte: the opposite of {@link Decompressor}. Reusable. Not
 * thread-safe.
 */
public final class Compressor {
    /** The kind, the head of the map, the algorithm, and the key of the compressed bytes. */
    private static final int HEAD = 2 + Field.ALGORITHM.size() + 1 + Field.BUFFER.size();

    private final LzwWriter lzw = new LzwWriter();

    /**
     * Compresses those bytes in place, if that makes them shorter.
     *
     * @return their new end, which is unchanged if they were left alone
     */
    public int shorten(byte[] bytes, int from, int to) {
        int plain = to - from;
        int compressed = lzw.compress(bytes, from, to, plain);
        if (compressed < 0 || size(compressed) >= plain) {
            return to;
        }
        write(compressed, bytes, from);
        return from + size(compressed);
    }

    /** Compresses all of it, even if that makes it longer. */
    public byte[] compress(byte[] content) {
        int compressed = lzw.compress(content, 0, content.length, Integer.MAX_VALUE);
        byte[] bytes = new byte[size(compressed)];
        write(compressed, bytes, 0);
        return bytes;
    }

    private static int size(int compressed) {
        return HEAD + ValueSizes.raw(compressed);
    }

    private void write(int compressed, byte[] target, int from) {
        RawWriter out = new RawWriter(target, from);
        out.octet(Kind.COMPRESS);
        out.map(2);
        out.key(Field.ALGORITHM).number(Decompressor.LZW);
        out.key(Field.BUFFER).bytes(lzw.bytes(), compressed);
    }
}
