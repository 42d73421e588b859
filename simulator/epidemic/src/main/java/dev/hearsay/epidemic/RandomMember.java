package dev.hearsay.epidemic;

import dev.hearsay.core.Prng;

/** Whom members call. */
final class RandomMember {
    private RandomMember() {}

    /**
     * Draws another member. It multiplies instead of dividing, which would take most of the models' time. That biases
     * the choice among n members by n / 2^32.
     */
    static int otherThan(int member, int n, Prng random) {
        int other = (int) (((random.nextInt() & 0xFFFFFFFFL) * (n - 1)) >>> 32);
        return other < member ? other : other + 1;
    }
}
