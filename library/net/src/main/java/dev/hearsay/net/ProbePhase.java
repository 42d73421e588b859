package dev.hearsay.net;

/**
 * The moment within each protocol period at which a node probes. Several nodes of a process share one, and so share wake-ups: a
 * processor that has slept has cold caches, which cost more than the probe itself.
 *
 * <p>Detection hardly notices, because a hung member gets as many probes in each period as with scattered phases.
 *
 * @param origin any such moment, on the clock of {@link System#nanoTime}
 * @param period the protocol period, in nanoseconds
 */
record ProbePhase(long origin, long period) {
    /** How many nodes share a phase. More would queue behind each other, and mistake the wait for the round trip. */
    static final int NODES = 10;

    /** Fractional multiples of the golden ratio are spread evenly, however many there are. */
    private static final double GOLDEN_RATIO = 0.618_033_988_749_895;

    /** Returns the phase of a node, given how many were started before it. The first has {@code origin}. */
    static ProbePhase of(int started, long origin, long period) {
        int group = Integer.divideUnsigned(started, NODES);
        return new ProbePhase(origin + (long) (group * GOLDEN_RATIO % 1 * period), period);
    }

    /** Adjusts a delay by at most half a period, so that it ends in phase. A node's first delay, below a period, stays. */
    long align(long delay, long now) {
        return delay < period ? delay : delay + period / 2 - Math.floorMod(now + delay - origin + period / 2, period);
    }
}
