package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import org.jspecify.annotations.Nullable;

/** A packet arrives at a machine. */
final class PacketArrival extends Input {
    private final Engine engine;
    private final Address source;
    private final Address destination;
    private final Message message;
    private final int bytes;
    private final @Nullable SimProcess sender;
    private final long sentAt;
    private final long leavesAt;

    /**
     * A packet in transit.
     *
     * @param source where it says it comes from
     * @param bytes its length as it was sent
     * @param digest what {@code Digest} makes of the message
     * @param sender null for a forged packet
     * @param leavesAt when it is through its sender's uplink
     */
    record Packet(
            Address source,
            Message message,
            int bytes,
            int kind,
            long digest,
            @Nullable SimProcess sender,
            long leavesAt) {}

    /** A packet on its way from the machine with that index. Its fields are copied, so that a waiting packet is one object. */
    PacketArrival(Engine engine, long time, SimNode to, int from, long sequence, Packet packet) {
        super(time, to, from, sequence, packet.kind(), packet.digest());
        this.engine = engine;
        this.source = packet.source();
        this.destination = to.address();
        this.message = packet.message();
        this.bytes = packet.bytes();
        this.sender = packet.sender();
        this.sentAt = engine.now();
        this.leavesAt = packet.leavesAt();
    }

    @Override
    public void arrive() {
        engine.input(this);
    }

    /** A packet is stale if the process is gone, the machine has changed its address, or it has never left its sender. */
    @Override
    boolean stale() {
        return node.process() == null
                || !node.address().equals(destination)
                || (sender != null && sender.hasLost(sentAt, leavesAt));
    }

    @Override
    void deliver(SimProcess to, long localNow) {
        node.packetsReceived++;
        node.bytesReceived += bytes;
        if (to.tcpPeers != null) {
            to.tcpPeers.onPacket(source);
        }
        // Nothing is encrypted here: an answer may be as long as its packet.
        to.core().onMessage(source, message, engine.sizes().packet(message), localNow, to);
    }

    @Override
    Object content() {
        return message;
    }
}
