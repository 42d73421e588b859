package dev.hearsay.core.sync;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.StreamMessage.Digest;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.SummedTable;
import java.util.function.Predicate;

/**
 * Finds out in a few bytes whether two member lists differ, and where. A hash of the name splits the members into parts,
 * and the sums of the parts are compared. Smaller parts mean fewer equal members to send, but more sums.
 */
record Digests(SummedTable table, DelegateState above, UnsharedFailures failures) {
    /** The cheapest number of parts grows with the square root of the members. This factor suits a few differences. */
    private static final int PARTS_PER_ROOT = 16;

    /** Returns a digest with only the total sum. */
    Digest brief() {
        return digest(Bytes.EMPTY);
    }

    /** Returns a digest with the sums of the parts as well. */
    Digest detailed() {
        return digest(encode(table.sums(parts(table.size()))));
    }

    private Digest digest(Bytes parts) {
        return above.digest(table.sum(), parts);
    }

    /** Returns whether the other side believes what this node does, apart from unshared failures, and remembers the same events. */
    boolean agrees(Digest remote) {
        long offset = remote.sum() - table.sum();
        return (offset == 0 || failures.explains(offset)) && above.agrees(remote);
    }

    /**
     * Returns one bit for each part of that digest, set where the sum here differs. Empty if the digest has no parts,
     * because the other side found no difference.
     */
    Bytes differing(Digest remote) {
        if (remote.parts().length() == 0) {
            return Bytes.EMPTY;
        }
        int parts = remote.parts().length() / Integer.BYTES;
        Bytes own = encode(table.sums(parts));
        byte[] bits = new byte[parts / Byte.SIZE];
        for (int i = 0; i < own.length(); i++) {
            if (own.at(i) != remote.parts().at(i)) {
                set(bits, i / Integer.BYTES);
            }
        }
        return Bytes.adopt(bits);
    }

    /** Returns those bits, which may be empty, with the bits for the selected members set as well. */
    Bytes including(Bytes bits, Predicate<Member> selected) {
        byte[] all = bits.length() == 0 ? new byte[parts(table.size()) / Byte.SIZE] : bits.toArray();
        for (int i = 0; i < table.live(); i++) {
            if (selected.test(table.at(i))) {
                set(all, SummedTable.part(table.at(i).name(), all.length * Byte.SIZE));
            }
        }
        return Bytes.adopt(all);
    }

    private static void set(byte[] bits, int part) {
        bits[part / Byte.SIZE] |= (byte) (1 << part % Byte.SIZE);
    }

    /** Returns whether the bit for that member's part is set. */
    static boolean within(Bytes bits, String name) {
        int part = SummedTable.part(name, bits.length() * Byte.SIZE);
        return (bits.at(part / Byte.SIZE) >> part % Byte.SIZE & 1) != 0;
    }

    /** Returns how many bits are set. */
    static int count(Bytes bits) {
        int count = 0;
        for (int i = 0; i < bits.length(); i++) {
            count += Integer.bitCount(bits.at(i) & 0xFF);
        }
        return count;
    }

    /** Returns the number of parts: a power of two within the limits of a digest, with one for each member of a short list. */
    static int parts(int members) {
        int parts = Digest.LEAST_PARTS;
        while (parts < Math.min(Digest.MOST_PARTS, members)
                && parts * parts / (PARTS_PER_ROOT * PARTS_PER_ROOT) < members) {
            parts *= 2;
        }
        return parts;
    }

    private static Bytes encode(int[] sums) {
        byte[] bytes = new byte[sums.length * Integer.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (sums[i / Integer.BYTES] >>> (Byte.SIZE * (Integer.BYTES - 1 - i % Integer.BYTES)));
        }
        return Bytes.adopt(bytes);
    }
}
