package dev.hearsay.lab.spread;

import dev.hearsay.sim.Latency;
import java.util.Arrays;

/**
 * The network between the nodes, with its partitions. A packet's loss and latency follow from a hash of its sender, its
 * receiver and the sender's count of packets.
 */
final class SpreadLinks {
    /** The most partitions at a time. Each takes one bit of an int. */
    static final int MAX_PARTITIONS = 31;

    private static final int LOSS = 0x9E3779F9;
    private static final double ALL = 0x1p32;

    private final int seed;
    private final int more;
    private final Latency latency;
    private final int[] sent;

    /** On which side of each partition a node is. */
    private final int[] sides;

    private int partitions;
    private double lossBelow;

    SpreadLinks(long seed, int nodes, Latency latency, double loss) {
        this.seed = (int) seed;
        this.more = (int) (seed >>> Integer.SIZE);
        this.latency = latency;
        sent = new int[nodes];
        sides = new int[nodes];
        loss(loss);
    }

    /** Sets the share of packets that are lost. */
    void loss(double share) {
        lossBelow = share * ALL;
    }

    /** Cuts these nodes off from the rest, in both directions. */
    void partition(int[] nodes) {
        for (int node : nodes) {
            sides[node] |= 1 << partitions;
        }
        partitions++;
    }

    /** Returns the number of partitions. */
    int partitions() {
        return partitions;
    }

    void heal() {
        Arrays.fill(sides, 0);
        partitions = 0;
    }

    /** Returns the latency of the next packet in nanoseconds, or -1 if it is lost. */
    long nanos(int from, int to) {
        int fate = fate(from, to);
        return lossBelow > 0 && share(mixed(fate ^ LOSS)) < lossBelow ? -1 : nanos(from, to, fate);
    }

    /** Returns the latency on a stream, which loses nothing; -1 only across a partition. */
    long streamNanos(int from, int to) {
        return nanos(from, to, fate(from, to));
    }

    private int fate(int from, int to) {
        return mixed(mixed(mixed(seed ^ from) ^ to) + sent[from]++);
    }

    private long nanos(int from, int to, int fate) {
        return sides[from] != sides[to] ? -1 : latency.nanos(((long) mixed(fate ^ more) << Integer.SIZE) ^ fate);
    }

    /** Returns the bits as an unsigned number. */
    private static double share(int bits) {
        return bits < 0 ? bits + ALL : bits;
    }

    /** A bijective scramble of 32 bits (MurmurHash3's finaliser, Appleby 2011): a browser computes with these many times faster than with 64. */
    private static int mixed(int bits) {
        int z = (bits ^ bits >>> 16) * 0x85EBCA6B;
        z = (z ^ z >>> 13) * 0xC2B2AE35;
        return z ^ z >>> 16;
    }
}
