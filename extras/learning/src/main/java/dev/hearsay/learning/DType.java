package dev.hearsay.learning;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The element types of safetensors. Values are little-endian. */
enum DType {
    F32(32, Use.AVERAGED),
    F16(16, Use.AVERAGED),
    BF16(16, Use.AVERAGED),
    BOOL(8, Use.KEPT),
    U8(8, Use.KEPT),
    I8(8, Use.KEPT),
    U16(16, Use.KEPT),
    I16(16, Use.KEPT),
    U32(32, Use.KEPT),
    I32(32, Use.KEPT),
    U64(64, Use.KEPT),
    I64(64, Use.KEPT),
    F4(4, Use.REFUSED),
    F6_E2M3(6, Use.REFUSED),
    F6_E3M2(6, Use.REFUSED),
    F8_E4M3(8, Use.REFUSED),
    F8_E5M2(8, Use.REFUSED),
    F8_E8M0(8, Use.REFUSED),
    F64(64, Use.AVERAGED),
    C64(64, Use.REFUSED);

    /** What averaging does with a type. Keeping weights of another floating-point type would stop them from being shared, unnoticed. */
    enum Use {
        AVERAGED,
        KEPT,
        REFUSED
    }

    final int bits;
    final Use use;

    DType(int bits, Use use) {
        this.bits = bits;
        this.use = use;
    }

    /** Returns the size of an element, for the types that are averaged. */
    int bytes() {
        return bits / Byte.SIZE;
    }

    /** Reads {@code count} elements. Only for the types that are averaged. */
    void read(byte[] from, int offset, float[] to, int index, int count) {
        ByteBuffer bytes = ByteBuffer.wrap(from, offset, count * bytes()).order(ByteOrder.LITTLE_ENDIAN);
        if (this == F32) {
            bytes.asFloatBuffer().get(to, index, count);
            return;
        }
        if (this == F64) {
            for (int i = 0; i < count; i++) {
                to[index + i] = (float) bytes.getDouble(offset + Double.BYTES * i);
            }
            return;
        }
        for (int i = 0; i < count; i++) {
            short half = bytes.getShort(offset + 2 * i);
            to[index + i] = this == F16 ? Halves.fromF16(half) : Halves.fromBf16(half);
        }
    }

    /** Writes {@code count} elements. Only for the types that are averaged. An F64 that reads as the new value keeps all its digits. */
    void write(float[] from, int index, byte[] to, int offset, int count) {
        ByteBuffer bytes = ByteBuffer.wrap(to, offset, count * bytes()).order(ByteOrder.LITTLE_ENDIAN);
        if (this == F32) {
            bytes.asFloatBuffer().put(from, index, count);
            return;
        }
        for (int i = 0; i < count; i++) {
            float value = from[index + i];
            if (this != F64) {
                bytes.putShort(offset + 2 * i, this == F16 ? Halves.toF16(value) : Halves.toBf16(value));
            } else if ((float) bytes.getDouble(offset + Double.BYTES * i) != value) {
                bytes.putDouble(offset + Double.BYTES * i, value);
            }
        }
    }
}
