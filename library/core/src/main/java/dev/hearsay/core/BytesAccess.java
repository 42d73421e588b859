package dev.hearsay.core;

/** Lets the core's other packages share the array of a {@link Bytes}, which applications must not reach. Internal. */
public final class BytesAccess {
    private BytesAccess() {}

    /** Returns the array without a copy. The caller must never write to it, or pass it to an application. */
    public static byte[] array(Bytes bytes) {
        return bytes.content();
    }
}
