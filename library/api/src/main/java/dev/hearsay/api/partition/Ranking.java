package dev.hearsay.api.partition;

import dev.hearsay.core.Prng;

/**
 * The order in which each member wants the partitions: a permutation keyed by its name. A Feistel network with cycle
 * walking computes it in both directions without a table.
 */
final class Ranking {
    private static final int ROUNDS = 4;

    /** Narrower halves mix poorly. */
    private static final int MIN_HALF_BITS = 4;

    private final int count;
    private final int halfBits;
    private final int halfMask;

    Ranking(int count) {
        this.count = count;
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(count - 1);
        this.halfBits = Math.max(MIN_HALF_BITS, (bits + 1) / 2);
        this.halfMask = (1 << halfBits) - 1;
    }

    /** Returns the partition that has this rank for the member. */
    int partition(Participant member, int rank) {
        return permute(member.seed(), rank, false);
    }

    /** Returns the rank that this partition has for the member. */
    int rank(Participant member, int partition) {
        return permute(member.seed(), partition, true);
    }

    /** Returns the member's score for the partition with this rank. It rises with the rank, and the lowest wins. */
    double score(Participant member, int rank) {
        return member.score((rank + member.draw(rank)) / count);
    }

    private int permute(long seed, int start, boolean inverse) {
        int value = start;
        do {
            int left = value >>> halfBits;
            int right = value & halfMask;
            for (int i = 0; i < ROUNDS; i++) {
                long round = inverse ? ROUNDS - 1 - i : i;
                int mixed = left ^ ((int) Prng.mix(seed + (round << 32) + right) & halfMask);
                left = right;
                right = mixed;
            }
            value = (right << halfBits) | left;
        } while (value >= count);
        return value;
    }
}
