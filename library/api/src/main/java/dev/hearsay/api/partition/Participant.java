package dev.hearsay.api.partition;

import dev.hearsay.core.Prng;

/**
 * A member that takes part in a map.
 *
 * @param seed the hash of its name
 * @param zone its zone's number, from 0. Without zones, each member has a zone of its own
 * @param weight more than 0
 */
record Participant(String name, long seed, int zone, double weight) {
    /** Returns a number from 0 to below 1 that depends only on the name and the value. */
    double draw(long value) {
        return (Prng.mix(seed ^ Prng.mix(~value)) >>> 32) * 0x1p-32;
    }

    /** Makes a uniform number exponential, so that the chance of the lowest score is proportional to the weight. */
    double score(double uniform) {
        return -StrictMath.log(1 - uniform) / weight;
    }
}
