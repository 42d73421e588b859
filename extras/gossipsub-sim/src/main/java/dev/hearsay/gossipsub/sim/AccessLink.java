package dev.hearsay.gossipsub.sim;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A peer's uplink and downlink. Busy connections share the uplink evenly, as TCP's do, by sending one chunk each in
 * turn. Chunks that arrive faster than the downlink allows wait for it.
 */
final class AccessLink {
    /** About one Noise record. */
    private static final int CHUNK_BYTES = 64 << 10;

    private final PeerNetwork network;
    private final Deque<Channel> busy = new ArrayDeque<>();
    private double uplinkNanosPerByte;
    private double downlinkNanosPerByte;
    private long downlinkFreeAt;

    AccessLink(PeerNetwork network) {
        this.network = network;
    }

    void limit(double uplink, double downlink) {
        if (!(uplink > 0 && downlink > 0) || Double.isInfinite(uplink + downlink)) {
            throw new IllegalArgumentException(
                    "a link needs a finite, positive number of bits a second, not " + uplink + " and " + downlink);
        }
        uplinkNanosPerByte = Byte.SIZE * 1e9 / uplink;
        downlinkNanosPerByte = Byte.SIZE * 1e9 / downlink;
    }

    boolean isLimited() {
        return uplinkNanosPerByte > 0;
    }

    /** Gives a channel turns until it has nothing left to send. */
    void enqueue(Channel channel) {
        busy.addLast(channel);
        if (busy.size() == 1) {
            sendChunk();
        }
    }

    /** Returns how long a chunk that reaches the downlink now takes to get through it, in nanoseconds. */
    long receive(int bytes) {
        downlinkFreeAt = Math.max(network.now(), downlinkFreeAt) + (long) (bytes * downlinkNanosPerByte);
        return downlinkFreeAt - network.now();
    }

    private void sendChunk() {
        int bytes = busy.getFirst().nextChunk(CHUNK_BYTES);
        network.after((long) (bytes * uplinkNanosPerByte), () -> {
            Channel channel = busy.removeFirst();
            if (channel.sent(bytes)) {
                busy.addLast(channel);
            }
            if (!busy.isEmpty()) {
                sendChunk();
            }
        });
    }
}
