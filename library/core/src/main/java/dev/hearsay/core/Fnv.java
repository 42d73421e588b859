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
        return rest(hash, bytes.content(), 0);
    }

    /** Returns the hash as it was before {@link #bytes(long, Bytes)} added these bytes. */
    public static long without(long hash, Bytes bytes) {
        long before = hash;
        for (int i = bytes.length() - 1; i >= 0; i--) {
            // The prime's inverse modulo 2^64.
            before = (before * 0xCE965057AFF6957BL) ^ (bytes.at(i) & 0xFF);
        }
        return before;
    }

    private static long rest(long hash, byte[] bytes, int from) {
        long next = hash;
        // Without calls, because a new JVM hashes megabytes before it inlines them.
        for (int i = from; i < bytes.length; i++) {
            next = (next ^ (bytes[i] & 0xFF)) * PRIME;
        }
        return next;
    }

    /**
     * Adds to each hash the bytes with its index. Each step of a hash waits for a multiplication, so four hashes side by
     * side take about as long as one.
     */
    public static void bytes(long[] hashes, Bytes[] bytes) {
        int last = hashes.length - 1;
        for (int first = 0; first <= last; first += 4) {
            // At the end, the last hash fills the spare lanes.
            interleave(
                    hashes,
                    bytes,
                    first,
                    Math.min(first + 1, last),
                    Math.min(first + 2, last),
                    Math.min(first + 3, last));
        }
    }

    private static void interleave(long[] hashes, Bytes[] bytes, int a, int b, int c, int d) {
        byte[] ofA = bytes[a].content();
        byte[] ofB = bytes[b].content();
        byte[] ofC = bytes[c].content();
        byte[] ofD = bytes[d].content();
        long hashA = hashes[a];
        long hashB = hashes[b];
        long hashC = hashes[c];
        long hashD = hashes[d];
        int common = Math.min(Math.min(ofA.length, ofB.length), Math.min(ofC.length, ofD.length));
        for (int i = 0; i < common; i++) {
            hashA = (hashA ^ (ofA[i] & 0xFF)) * PRIME;
            hashB = (hashB ^ (ofB[i] & 0xFF)) * PRIME;
            hashC = (hashC ^ (ofC[i] & 0xFF)) * PRIME;
            hashD = (hashD ^ (ofD[i] & 0xFF)) * PRIME;
        }
        hashes[a] = rest(hashA, ofA, common);
        hashes[b] = b == a ? hashes[a] : rest(hashB, ofB, common);
        hashes[c] = c == b ? hashes[b] : rest(hashC, ofC, common);
        hashes[d] = d == c ? hashes[c] : rest(hashD, ofD, common);
    }
}
