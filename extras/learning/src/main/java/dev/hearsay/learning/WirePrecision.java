package dev.hearsay.learning;

/** How a member asks its peers to send their values. Each member chooses for itself. */
public enum WirePrecision {
    /** Each tensor travels in its own type. */
    EXACT,
    /** F32 tensors travel as BF16, in half the bytes and with 8 significant bits. The result is still F32. */
    BF16;

    DType of(DType stored) {
        return this == BF16 && stored == DType.F32 ? DType.BF16 : stored;
    }
}
