package dev.hearsay.sim;

import dev.hearsay.core.Bounds;
import java.time.Duration;

/**
 * What the network does to packets when nothing is broken. Immutable.
 *
 * <p>{@link Zones} may have different networks between them. Partitions and changes of the network are faults of the
 * scenario; see {@link Simulation}.
 *
 * @param latency one way. Packets with different latencies overtake each other
 * @param loss share of packets that vanish, 0 to 1. Streams do not lose data: they take longer, as TCP sends it again
 * @param duplication share of packets that arrive twice, 0 to 1
 * @param reordering share of packets that take longer than {@code latency} says, 0 to 1, so that others overtake them
 * @param reorderBy by how much longer these take
 * @param corruption share of packets of which one to three bits arrive flipped, 0 to 1. Above 0 it needs
 *     {@link SimulationBuilder#damage}. A stream takes longer, as TCP notices and sends again
 * @param bandwidth what the uplink of each member carries, in bytes a second, 0 to {@value #MAX_BANDWIDTH}; 0 for no
 *     limit. UDP payload counts, headers do not
 * @param queueBytes how many bytes of packets may wait in that uplink, those being sent included: a packet that would
 *     make it more is dropped, unless nothing else waits. 0 to {@value #MAX_QUEUE_BYTES}; ignored without
 *     {@code bandwidth}
 */
public record Network(
        Latency latency,
        double loss,
        double duplication,
        double reordering,
        Latency reorderBy,
        double corruption,
        long bandwidth,
        long queueBytes) {

    /** The upper limit of {@link #bandwidth}. */
    public static final long MAX_BANDWIDTH = 100_000_000_000_000L;

    /** The default size of an uplink's queue in bytes, typical of adapters and routers. */
    public static final long DEFAULT_QUEUE_BYTES = 256 << 10;

    /** The upper limit of {@link #queueBytes}. */
    public static final long MAX_QUEUE_BYTES = 1_000_000_000;

    private static final Latency NO_LONGER = Latency.fixed(Duration.ZERO);

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException naming the field, the value and the rule
     */
    public Network {
        Bounds.share("loss", loss);
        Bounds.share("duplication", duplication);
        Bounds.share("reordering", reordering);
        Bounds.share("corruption", corruption);
        amount("bandwidth", bandwidth, MAX_BANDWIDTH);
        amount("queueBytes", queueBytes, MAX_QUEUE_BYTES);
    }

    /** Creates a network with unlimited bandwidth and no added reordering or corruption. */
    public Network(Latency latency, double loss, double duplication) {
        this(latency, loss, duplication, 0, NO_LONGER, 0, 0, DEFAULT_QUEUE_BYTES);
    }

    /** Returns a lossless LAN. A round trip typically takes 0.5 ms, and at most 20 ms. */
    public static Network lan() {
        return new Network(Latency.heavyTailed(Duration.ofNanos(150_000), Duration.ofMillis(10)), 0, 0);
    }

    /** Returns a network across regions: 20 to 80 ms one way, and one packet in 1,000 lost. */
    public static Network wan() {
        return new Network(Latency.uniform(Duration.ofMillis(20), Duration.ofMillis(80)), 0.001, 0);
    }

    /** Returns a lossless network with a constant latency. */
    public static Network fixed(Duration latency) {
        return new Network(Latency.fixed(latency), 0, 0);
    }

    /** Returns a copy with this share of lost packets, 0 to 1. */
    public Network withLoss(double share) {
        return new Network(latency, share, duplication, reordering, reorderBy, corruption, bandwidth, queueBytes);
    }

    /** Returns a copy with this share of packets that arrive twice, 0 to 1. */
    public Network withDuplication(double share) {
        return new Network(latency, loss, share, reordering, reorderBy, corruption, bandwidth, queueBytes);
    }

    /** Returns a copy with this latency. */
    public Network withLatency(Latency other) {
        return new Network(other, loss, duplication, reordering, reorderBy, corruption, bandwidth, queueBytes);
    }

    /** Returns a copy that delays a share of packets, 0 to 1, by the given latency. */
    public Network withReordering(double share, Latency by) {
        return new Network(latency, loss, duplication, share, by, corruption, bandwidth, queueBytes);
    }

    /**
     * Returns a copy that delays a share of packets, 0 to 1, by a uniform random time up to the given duration.
     *
     * @throws IllegalArgumentException if the share is out of range or the time negative
     */
    public Network withReordering(double share, Duration upTo) {
        if (upTo.isNegative()) {
            throw new IllegalArgumentException("reorderBy " + upTo + " is out of range: must not be negative");
        }
        return withReordering(share, Latency.uniform(Duration.ZERO, upTo));
    }

    /** Returns a copy with this share of packets that arrive with flipped bits, 0 to 1. */
    public Network withCorruption(double share) {
        return new Network(latency, loss, duplication, reordering, reorderBy, share, bandwidth, queueBytes);
    }

    /** Returns a copy with this uplink bandwidth in bytes per second. 0 means unlimited. */
    public Network withBandwidth(long bytesPerSecond) {
        return new Network(latency, loss, duplication, reordering, reorderBy, corruption, bytesPerSecond, queueBytes);
    }

    /** Returns a copy with this size of each uplink's queue, in bytes. */
    public Network withQueueBytes(long bytes) {
        return new Network(latency, loss, duplication, reordering, reorderBy, corruption, bandwidth, bytes);
    }

    /** Returns whether packets may be lost, or arrive too late or too damaged to be of use. */
    boolean lossy() {
        return loss > 0 || corruption > 0 || reordering > 0;
    }

    private static void amount(String field, long value, long most) {
        if (value < 0 || value > most) {
            throw new IllegalArgumentException(field + " " + value + " is out of range: must be 0 to " + most + " bytes"
                    + (most == MAX_BANDWIDTH ? " a second" : ""));
        }
    }
}
