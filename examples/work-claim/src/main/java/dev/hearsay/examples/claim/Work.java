package dev.hearsay.examples.claim;

/** What there is to do in a shard, step by step. One thread of each worker calls it. */
@FunctionalInterface
interface Work {
    /**
     * Does the next step; a handoff waits for it.
     *
     * @param position how many steps were done before, by whomever
     * @return the position after it
     */
    long step(int shard, long position);
}
