package dev.hearsay.wire.binary;

/** The size of the number that gives a length or a count. */
public enum Width {
    U8(0xFF),
    U16(0xFFFF),
    I32(Integer.MAX_VALUE);

    private final int max;

    Width(int max) {
        this.max = max;
    }

    /** Returns the largest length or count that fits. */
    public int max() {
        return max;
    }
}
