package dev.hearsay.core.state.spread;

/**
 * The hashes of the entries that came or went by mail last, in that order. Each is announced about six times afterwards, mostly in the
 * same order. So a search tries the place behind the last hit first, and reads memory in sequence instead of all over the table's index.
 *
 * <p>It also knows versions that were replaced meanwhile. Asking for those would be in vain, and would burden members that are behind already.
 */
final class RecentMail {
    /**
     * How many hashes are remembered: about one second's worth, which is how far a member can fall behind before its
     * socket overflows.
     */
    static final int KEPT = 1 << 15;

    /** A ring. Empty until the first mail. */
    private long[] hashes = new long[0];

    /** Maps the lowest bits of a hash to the position of the last hash with those bits. */
    private char[] places = new char[0];

    private long count;
    private int lastHit;

    void add(long hash) {
        if (hashes.length == 0) {
            hashes = new long[KEPT];
            places = new char[KEPT];
        }
        int place = wrap((int) count++);
        hashes[place] = hash;
        places[wrap((int) hash)] = (char) place;
    }

    /** Returns how many hashes were ever added. */
    long count() {
        return count;
    }

    /** Returns true only for a hash that was added. It may miss one whose lowest bits a later hash shares. */
    boolean contains(long hash) {
        // Unused places hold 0.
        if (hashes.length == 0 || hash == 0) {
            return false;
        }
        int place = wrap(lastHit + 1);
        if (hashes[place] != hash) {
            place = places[wrap((int) hash)];
        }
        if (hashes[place] != hash) {
            return false;
        }
        lastHit = place;
        return true;
    }

    private static int wrap(int index) {
        return index & (KEPT - 1);
    }
}
