package dev.hearsay.wire.msgpack;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import java.util.Arrays;

/**
 * Writes msgpack in the form go-msgpack has always read: strings and bytes alike in the old raw spec (no str8, no bin),
 * integers unsigned in their shortest form. The buffer has to be large enough; {@code MemberlistSizes} tells beforehand.
 */
public final class RawWriter {
    private static final int FIXRAW = 0xA0;
    private static final int RAW16 = 0xDA;
    private static final int RAW32 = 0xDB;

    private final byte[] buffer;
    private int at;

    public RawWriter(byte[] buffer, int from) {
        this.buffer = buffer;
        this.at = from;
    }

    /** Returns a writer for a rare payload with that many bytes of texts, and room for a dozen keys and numbers. */
    public static RawWriter forPayload(long textBytes) {
        return new RawWriter(new byte[Math.toIntExact(textBytes + 256)], 0);
    }

    /** Returns a copy of the buffer up to the position. */
    public Bytes written() {
        return Bytes.adopt(Arrays.copyOf(buffer, at));
    }

    public int position() {
        return at;
    }

    /** Writes one byte as it is: a message kind, a count. */
    public void octet(int value) {
        buffer[at++] = (byte) value;
    }

    /** Leaves room to be filled in later with {@link #u16At} or {@link #u32At}. */
    public void reserve(int bytes) {
        at += bytes;
    }

    public void u16At(int position, int value) {
        buffer[position] = (byte) (value >> 8);
        buffer[position + 1] = (byte) value;
    }

    public void u32At(int position, int value) {
        u16At(position, value >>> 16);
        u16At(position + 2, value);
    }

    public void nil() {
        octet(0xC0);
    }

    public void bool(boolean value) {
        octet(value ? 0xC3 : 0xC2);
    }

    public void map(int entries) {
        container(0x80, 0xDE, entries);
    }

    public void array(int elements) {
        container(0x90, 0xDC, elements);
    }

    /** Writes a map's key, and returns this writer for its value. */
    public RawWriter key(Field field) {
        at = field.write(buffer, at);
        return this;
    }

    /** Writes an unsigned number; a negative one is taken as 64 bits without a sign. */
    public void number(long value) {
        if (value >= 0 && value < 0x80) {
            octet((int) value);
        } else if (value >>> 8 == 0) {
            octet(0xCC);
            octet((int) value);
        } else if (value >>> 16 == 0) {
            octet(0xCD);
            u16((int) value);
        } else if (value >>> 32 == 0) {
            octet(0xCE);
            u32((int) value);
        } else {
            octet(0xCF);
            bits64(value);
        }
    }

    public void text(String value) {
        raw(Utf8.length(value));
        at = Utf8.write(value, buffer, at);
    }

    public void bytes(Bytes value) {
        raw(value.length());
        octets(value);
    }

    /** Writes a byte string, or nil if it is empty, as Go writes a slice that was never made. */
    public void bytesOrNil(Bytes value) {
        if (value.length() == 0) {
            nil();
        } else {
            bytes(value);
        }
    }

    /** Writes a double, always in eight bytes. */
    public void real(double value) {
        octet(0xCB);
        bits64(Double.doubleToLongBits(value));
    }

    /** Writes the lowest {@code bytes} bytes of a number, big-endian and without a header. */
    public void fixed(long value, int bytes) {
        for (int shift = (bytes - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            octet((int) (value >>> shift));
        }
    }

    /** Writes a number of 0 or more in groups of seven bits, the lowest first. */
    public void varint(long value) {
        long rest = value;
        while (rest >= 0x80) {
            octet(((int) rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        octet((int) rest);
    }

    /** Writes the bytes of a text, without a header. */
    public void utf8(String value) {
        at = Utf8.write(value, buffer, at);
    }

    /** Writes the header of a byte string whose bytes follow. */
    public void raw(int length) {
        if (length < 32) {
            octet(FIXRAW | length);
        } else if (length < 0x10000) {
            octet(RAW16);
            u16(length);
        } else {
            octet(RAW32);
            u32(length);
        }
    }

    /** Writes the start of an array as a byte string. */
    public void bytes(byte[] source, int length) {
        raw(length);
        System.arraycopy(source, 0, buffer, at, length);
        at += length;
    }

    /** Writes eight bytes, the highest first, as a byte string. */
    public void u64(long value) {
        raw(Long.BYTES);
        bits64(value);
    }

    /** Writes the bytes alone, without a header. */
    public void octets(Bytes value) {
        value.copyTo(buffer, at);
        at += value.length();
    }

    /** Writes the IP address in the width it arrived in. */
    public void ip(Address value) {
        raw(value.ipLength());
        value.copyIpTo(buffer, at);
        at += value.ipLength();
    }

    /** Writes memberlist's {@code Vsn}. It always has six bytes, because old releases crash on fewer. */
    public void versions(Versions value) {
        raw(6);
        octet(value.protocolMin());
        octet(value.protocolMax());
        octet(value.protocol());
        octet(value.delegateMin());
        octet(value.delegateMax());
        octet(value.delegate());
    }

    private void container(int fixed, int wide, int count) {
        if (count < 16) {
            octet(fixed | count);
        } else if (count < 0x10000) {
            octet(wide);
            u16(count);
        } else {
            octet(wide + 1);
            u32(count);
        }
    }

    /** Writes two bytes, the higher first, without a header. */
    public void u16(int value) {
        u16At(at, value);
        at += 2;
    }

    private void u32(int value) {
        u32At(at, value);
        at += 4;
    }

    private void bits64(long value) {
        u32((int) (value >>> 32));
        u32((int) value);
    }
}
