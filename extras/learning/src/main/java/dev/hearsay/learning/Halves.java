package dev.hearsay.learning;

/** Converts between {@code float} and the two 16-bit formats. Narrowing rounds to the nearest value, and ties to the even one. */
final class Halves {
    private static final int F16_INFINITY = 0x7c00;
    private static final int F16_NAN = 0x7e00;
    private static final int BF16_NAN = 0x7fc0;

    /** F16 has 13 bits of fraction fewer than F32, and an exponent bias of 15 instead of 127. */
    private static final int DROPPED_BITS = 13;

    private static final int BIAS_DIFFERENCE = (127 - 15) << 23;

    private Halves() {}

    static float fromBf16(short bits) {
        return Float.intBitsToFloat(bits << 16);
    }

    static short toBf16(float value) {
        return (short) (Float.isNaN(value) ? BF16_NAN : shiftRounding(Float.floatToRawIntBits(value), 16));
    }

    static float fromF16(short bits) {
        int magnitude = bits & 0x7fff;
        float value;
        if (magnitude >= F16_INFINITY) {
            value = magnitude == F16_INFINITY ? Float.POSITIVE_INFINITY : Float.NaN;
        } else if (magnitude < 0x0400) {
            value = magnitude * 0x1p-24f;
        } else {
            value = Float.intBitsToFloat((magnitude << DROPPED_BITS) + BIAS_DIFFERENCE);
        }
        return Float.intBitsToFloat(Float.floatToRawIntBits(value) | (bits & 0x8000) << 16);
    }

    static short toF16(float value) {
        float size = Math.abs(value);
        int magnitude;
        if (Float.isNaN(value)) {
            magnitude = F16_NAN;
        } else if (size < 0x1p-14f) {
            magnitude = (int) Math.rint(size * 0x1p24f);
        } else {
            magnitude = Math.min(
                    F16_INFINITY, shiftRounding(Float.floatToRawIntBits(size) - BIAS_DIFFERENCE, DROPPED_BITS));
        }
        return (short) ((Float.floatToRawIntBits(value) >>> 16 & 0x8000) | magnitude);
    }

    private static int shiftRounding(int bits, int dropped) {
        return (bits + (1 << (dropped - 1)) - 1 + (bits >>> dropped & 1)) >>> dropped;
    }
}
