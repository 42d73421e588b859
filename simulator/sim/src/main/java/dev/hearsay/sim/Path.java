package dev.hearsay.sim;

import dev.hearsay.core.Prng;
import java.util.Arrays;

/**
 * A {@link Network} in use, between two zones or everywhere. It holds the shares as thresholds, and the queues of the
 * uplinks.
 */
final class Path {
    private static final long LOSS = 0x9E3779B97F4A7C15L;
    private static final long TWICE = 0x3C6EF372FE94F82AL;
    private static final long SECOND_WAY = 0xDAA66D2C7DDF743FL;
    private static final long LATER = 0xA54FF53A5F1D36F1L;
    private static final long HOW_MUCH_LATER = 0x510E527FADE682D1L;
    private static final long CORRUPTED = 0x9B05688C2B3E6C1FL;
    private static final long WHICH_BITS = 0x1F83D9ABFB41BD6BL;

    private Network network;
    private long lossBelow;
    private long twiceBelow;
    private long laterBelow;
    private long corruptedBelow;

    // By the index of the sender: when its uplink will be empty.
    private long[] packetsLeft = {};
    private long[] streamsLeft = {};
    private long[] transfersLeft = {};

    Path(Network network) {
        this.network = network;
        become(network);
    }

    Network network() {
        return network;
    }

    void become(Network next) {
        network = next;
        lossBelow = threshold(next.loss());
        twiceBelow = threshold(next.duplication());
        laterBelow = threshold(next.reordering());
        corruptedBelow = threshold(next.corruption());
    }

    /** Converts a share to a threshold for random 32-bit numbers. */
    static long threshold(double share) {
        return (long) (share * 0x1p32);
    }

    /** Returns whether something happens whose chance is given as a {@link #threshold}. */
    static boolean happens(long fate, long below) {
        return below != 0 && Prng.mix(fate) >>> 32 < below;
    }

    boolean lost(long fate) {
        return happens(fate + LOSS, lossBelow);
    }

    boolean twice(long fate) {
        return happens(fate + TWICE, twiceBelow);
    }

    boolean corrupted(long fate) {
        return happens(fate + CORRUPTED, corruptedBelow);
    }

    /** Returns the random bits that decide which bits of a packet are flipped. */
    static long whichBits(long fate) {
        return Prng.mix(fate + WHICH_BITS);
    }

    /** Returns how long a stream's data takes one way. */
    long latency(long fate) {
        return network.latency().nanos(Prng.mix(fate));
    }

    /** Returns how long a packet takes. */
    long packetLatency(long fate) {
        return latency(fate) + later(fate);
    }

    /** Returns how long the second copy of a packet takes. */
    long secondLatency(long fate) {
        return network.latency().nanos(Prng.mix(fate + SECOND_WAY)) + later(fate + SECOND_WAY);
    }

    private long later(long fate) {
        return happens(fate + LATER, laterBelow) ? network.reorderBy().nanos(Prng.mix(fate + HOW_MUCH_LATER)) : 0;
    }

    /** Returns whether uplinks have a limited bandwidth. */
    boolean limited() {
        return network.bandwidth() != 0;
    }

    /** Queues a packet in the sender's uplink. Returns how long it takes to leave; -1 if there is no room. */
    long uplink(int sender, int bytes, long now) {
        packetsLeft = with(packetsLeft, sender);
        long waits = Math.max(0, packetsLeft[sender] - now);
        long takes = waits + nanos(bytes);
        if (waits > 0 && takes > nanos(network.queueBytes())) {
            return -1;
        }
        packetsLeft[sender] = now + takes;
        return takes;
    }

    /**
     * Queues a stream's data in the sender's uplink, and returns how long it takes to leave. Returns -1, and queues
     * nothing, if that exceeds the patience.
     */
    long streamUplink(int sender, long bytes, long now, long patience) {
        streamsLeft = with(streamsLeft, sender);
        long takes = Math.max(0, streamsLeft[sender] - now) + nanos(bytes);
        if (takes > patience) {
            return -1;
        }
        streamsLeft[sender] = now + takes;
        return takes;
    }

    /**
     * Returns how long a transfer of shared state takes to leave the sender's uplink, which may be any time. Transfers that
     * outlast the patience queue by themselves, because TCP lets other streams pass them.
     */
    long transferUplink(int sender, long bytes, long now, long patience) {
        transfersLeft = with(transfersLeft, sender);
        long takes = transfersLeft[sender] > now ? -1 : streamUplink(sender, bytes, now, patience);
        if (takes >= 0) {
            return takes;
        }
        transfersLeft[sender] = Math.max(now, Math.max(transfersLeft[sender], streamsLeft[sender])) + nanos(bytes);
        return transfersLeft[sender] - now;
    }

    /** Returns how many bytes of packets have not left the sender's uplink yet. */
    long queued(int sender, long now) {
        if (!limited() || sender >= packetsLeft.length || packetsLeft[sender] <= now) {
            return 0;
        }
        long nanos = packetsLeft[sender] - now;
        long seconds = nanos / 1_000_000_000L;
        return seconds * network.bandwidth()
                + (long) Math.ceil(nanos % 1_000_000_000L * (double) network.bandwidth() / 1e9);
    }

    long nanos(long bytes) {
        return bytes * 1_000_000_000L / network.bandwidth();
    }

    private static long[] with(long[] times, int sender) {
        return sender < times.length ? times : Arrays.copyOf(times, Math.max(sender + 1, times.length * 2));
    }
}
