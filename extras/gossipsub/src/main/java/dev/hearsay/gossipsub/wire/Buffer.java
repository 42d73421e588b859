package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A queue of bytes in one array, which ciphers and protobuf use in place. Its user bounds it. Not thread-safe. */
public final class Buffer {
    private static final byte[] EMPTY = {};
    /** The limit of multiformats' unsigned varint: 63 bits. */
    private static final int MAX_VARINT_BYTES = 9;

    private byte[] array = EMPTY;
    private int start;
    private int end;

    /** Returns a buffer that holds the array's bytes, without a copy. */
    public static Buffer wrap(byte[] bytes) {
        Buffer buffer = new Buffer();
        buffer.array = bytes;
        buffer.end = bytes.length;
        return buffer;
    }

    public int size() {
        return end - start;
    }

    public boolean isEmpty() {
        return start == end;
    }

    /** Returns the array. Its content lies from {@link #start} to {@link #end}, until the next write. */
    public byte[] array() {
        return array;
    }

    public int start() {
        return start;
    }

    /** Appends bytes that the caller then fills in, and returns their index in {@link #array}, which may be new. */
    int extend(int length) {
        reserve(length);
        end += length;
        return end - length;
    }

    /** Makes room for that many more bytes. */
    void reserve(int length) {
        if (array.length - end < length) {
            int size = size();
            // Moving only when half is free keeps the cost linear.
            byte[] target = size + length <= array.length && size <= start
                    ? array
                    : new byte[Math.max(size + length, 2 * size + 64)];
            System.arraycopy(array, start, target, 0, size);
            array = target;
            start = 0;
            end = size;
        }
    }

    public void skip(int length) {
        Objects.checkFromToIndex(0, length, size());
        start += length;
        if (start == end) {
            start = 0;
            end = 0;
        }
    }

    public void clear() {
        skip(size());
    }

    /** Empties the buffer, and gives back its memory. */
    void release() {
        clear();
        array = EMPTY;
    }

    /** Gives back the memory that the content does not need. */
    void trim() {
        if (array.length > 2 * size()) {
            array = isEmpty() ? EMPTY : Arrays.copyOfRange(array, start, end);
            start = 0;
            end = array.length;
        }
    }

    int peek(int offset) {
        return array[start + Objects.checkIndex(offset, size())] & 0xFF;
    }

    int readByte() {
        int value = peek(0);
        skip(1);
        return value;
    }

    /** Reads 16 bits, big-endian and unsigned. */
    public int readShort() {
        return readByte() << 8 | readByte();
    }

    /** Reads 32 bits, big-endian and unsigned. */
    long readInt() {
        return (long) readShort() << 16 | readShort();
    }

    public byte[] take(int length) {
        int from = start;
        skip(length);
        return Arrays.copyOfRange(array, from, from + length);
    }

    /** Returns the number of bytes of the varint at an offset, or 0 if it is incomplete. */
    int varintLength(int offset) throws WireException {
        for (int i = 0; i < MAX_VARINT_BYTES; i++) {
            if (offset + i == size()) {
                return 0;
            }
            if (peek(offset + i) < 0x80) {
                return i + 1;
            }
        }
        throw new WireException("a varint is longer than " + MAX_VARINT_BYTES + " bytes");
    }

    /** Returns the first varint and leaves it there, or -1 if it is incomplete. */
    long peekVarint() throws WireException {
        int length = varintLength(0);
        long value = 0;
        for (int i = 0; i < length; i++) {
            value |= (peek(i) & 0x7FL) << (7 * i);
        }
        return length == 0 ? -1 : value;
    }

    /** Reads a varint, or returns -1 if it is incomplete. */
    public long readVarint() throws WireException {
        long value = peekVarint();
        skip(varintLength(0));
        return value;
    }

    /** Reads bytes that follow their length as a varint, or returns null if they are incomplete. */
    public byte @Nullable [] readFrame(int maxLength) throws WireException {
        long length = peekVarint();
        if (length > maxLength) {
            throw new WireException("a frame has " + length + " bytes, and the limit is " + maxLength);
        }
        return length < 0 || size() - varintLength(0) < length ? null : take((int) readVarint());
    }

    void writeByte(int value) {
        int at = extend(1);
        array[at] = (byte) value;
    }

    public void writeShort(int value) {
        writeByte(value >> 8);
        writeByte(value);
    }

    void writeInt(long value) {
        writeShort((int) (value >> 16));
        writeShort((int) value);
    }

    public void writeVarint(long value) {
        long rest = value;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            writeByte((int) rest | 0x80);
        }
        writeByte((int) rest);
    }

    public void writeFrame(byte[] bytes) {
        writeVarint(bytes.length);
        write(bytes);
    }

    public void write(byte[] bytes) {
        int at = extend(bytes.length);
        System.arraycopy(bytes, 0, array, at, bytes.length);
    }

    public void write(Bytes bytes) {
        int at = extend(bytes.length());
        bytes.copyTo(array, at);
    }

    void write(ByteBuffer bytes) {
        int length = bytes.remaining();
        int at = extend(length);
        bytes.get(array, at, length);
    }

    /** Moves the first bytes to the end of another buffer. */
    void moveTo(Buffer target, int length) {
        int from = start;
        skip(length);
        int at = target.extend(length);
        System.arraycopy(array, from, target.array, at, length);
    }
}
