package dev.hearsay.core;

/**
 * FNV-1a with 64 bits (Fowler, Noll, Vo; RFC 9923). It gives the same result on every machine, so nodes can compare
 * hashes.
 */
public final class Fnv {
    /** The initial value of a hash: FNV's offset basis. */
    public static final long START = 0xCBF29CE484222325L;

    /** Not a compile-time constant, because a browser would rebuild a 64-bit constant for each octet. */
    private static final long PRIME = Long.parseLong("100000001b3", 16);

    /** The powers of the prime. A zero only multiplies, so a run of zeros takes one step. */
    private static final long[] POWERS = new long[Long.BYTES];

    static {
        POWERS[0] = 1;
        for (int i = 1; i < POWERS.length; i++) {
            POWERS[i] = POWERS[i - 1] * PRIME;
        }
    }

    private Fnv() {}

    /** Adds the lowest eight bits of a number to a hash. */
    public static long octet(long hash, int octet) {
        return (hash ^ (octet & 0xFF)) * PRIME;
    }

    /** Adds the lowest 1 to 8 bytes of a number, big-endian. */
    public static long number(long hash, long number, int bytes) {
        if (number >>> Byte.SIZE == 0) {
            return octet(hash * POWERS[bytes - 1], (int) number);
        }
        long next = hash;
        for (int shift = (bytes - 1) * Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            next = octet(next, (int) (number >>> shift));
        }
        return next;
    }

    /** Adds the UTF-16 units of a text, and two zero bytes after it. */
    public static long text(long hash, String text) {
        long next = hash;
        for (int i = 0; i < text.length(); i++) {
            next = number(next, text.charAt(i), Character.BYTES);
        }
        return number(next, 0, Character.BYTES);
    }

    /** Adds bytes, without their length. */
    public static long bytes(long hash, Bytes bytes) {
        long next = hash;
        // Without calls, because a new JVM hashes megabytes before it inlines them.
        for (byte octet : bytes.content()) {
            next = (next ^ (octet & 0xFF)) * PRIME;
        }
        return next;
    }
}
