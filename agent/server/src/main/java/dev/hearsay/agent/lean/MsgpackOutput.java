package dev.hearsay.agent.lean;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.msgpack.core.MessagePack.Code;

/**
 * Writes msgpack to a stream, byte for byte as the library's {@code MessagePacker} does. That class looks for a class of Android's when
 * it is loaded, which has the JVM index the whole jar: a fifth of a client command's time. Not thread-safe.
 */
public final class MsgpackOutput {
    /** A long reply leaves in pieces: the client reads while the agent writes, and the agent's heap stays small. */
    private static final int PIECE_BYTES = 32 << 10;

    private final OutputStream out;
    private byte[] bytes = new byte[256];
    private int size;

    public MsgpackOutput(OutputStream out) {
        this.out = out;
    }

    public void packNil() {
        put(Code.NIL, 0, 0);
    }

    public void packBoolean(boolean value) {
        put(value ? Code.TRUE : Code.FALSE, 0, 0);
    }

    public void packDouble(double value) {
        put(Code.FLOAT64, Double.doubleToRawLongBits(value), Long.BYTES);
    }

    public void packLong(long value) {
        if (value >= -32 && value < 128) {
            put((int) value, 0, 0);
        } else if (value > 0) {
            putShortest(Code.UINT8, 1, value);
        } else {
            putShortest(Code.INT8, 1, value);
        }
    }

    public void packString(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (utf8.length < 32) {
            put(Code.FIXSTR_PREFIX + utf8.length, 0, 0);
        } else {
            putShortest(Code.STR8, 1, utf8.length);
        }
        append(utf8);
    }

    /** Writes the key of a map's entry. Its value follows. */
    public MsgpackOutput key(String name) {
        packString(name);
        return this;
    }

    public void packBinary(byte[] value) {
        putShortest(Code.BIN8, 1, value.length);
        append(value);
    }

    public void packArrayHeader(int items) {
        putCount(Code.FIXARRAY_PREFIX, Code.ARRAY16, items);
    }

    public void packMapHeader(int entries) {
        putCount(Code.FIXMAP_PREFIX, Code.MAP16, entries);
    }

    /** Passes on what was packed, if it fills a piece. */
    public void flushIfFull() throws IOException {
        if (size >= PIECE_BYTES) {
            flush();
        }
    }

    /** Passes on what was packed. */
    public void flush() throws IOException {
        out.write(bytes, 0, size);
        size = 0;
    }

    private void putCount(int fixPrefix, int code16, int count) {
        if (count < 16) {
            put(fixPrefix + count, 0, 0);
        } else {
            putShortest(code16, 2, count);
        }
    }

    /** The formats of one type have consecutive codes, and each is twice as wide as the one before. */
    private void putShortest(int code, int width, long value) {
        int bits = Byte.SIZE * width;
        if (width == Long.BYTES || (value < 0 ? value >= -(1L << (bits - 1)) : value < (1L << bits))) {
            put(code, value, width);
        } else {
            putShortest(code + 1, 2 * width, value);
        }
    }

    private void put(int code, long value, int width) {
        reserve(1 + width);
        bytes[size++] = (byte) code;
        for (int i = width - 1; i >= 0; i--) {
            bytes[size++] = (byte) (value >> (Byte.SIZE * i));
        }
    }

    private void append(byte[] payload) {
        reserve(payload.length);
        System.arraycopy(payload, 0, bytes, size, payload.length);
        size += payload.length;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(size, more)));
        }
    }
}
