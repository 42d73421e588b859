package dev.hearsay.agent.consul.routes;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A value with Consul's flags. Without flags the shared map has the plain value, so that programs and the command line can
 * read and write it. Otherwise a marker and the flags precede it in the same entry, so that both change together.
 *
 * @param flags unsigned
 */
record KvValue(long flags, Bytes content) {
    /** 0xFF and "FLG". No text in UTF-8 begins like this. */
    private static final int MARKER = 0xFF464C47;

    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;

    static KvValue decode(Bytes stored) {
        byte[] bytes = stored.toArray();
        return hasHeader(bytes)
                ? new KvValue(
                        ByteBuffer.wrap(bytes).getLong(Integer.BYTES),
                        Bytes.adopt(Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length)))
                : new KvValue(0, stored);
    }

    byte[] encode() {
        byte[] bytes = content.toArray();
        return flags == 0 && !hasHeader(bytes)
                ? bytes
                : ByteBuffer.allocate(HEADER_BYTES + bytes.length)
                        .putInt(MARKER)
                        .putLong(flags)
                        .put(bytes)
                        .array();
    }

    private static boolean hasHeader(byte[] bytes) {
        return bytes.length >= HEADER_BYTES && ByteBuffer.wrap(bytes).getInt() == MARKER;
    }
}
