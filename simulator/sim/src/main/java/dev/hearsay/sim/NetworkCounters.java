package dev.hearsay.sim;

/** What the network has carried, all nodes together. */
final class NetworkCounters {
    long packets;
    long bytes;
    long packetsLost;
    long packetsDuplicated;
    long packetsMissed;
    long packetsOverflowed;
    long packetsQueueDropped;
    long packetsCorrupted;
    long packetsRefused;
    long streamMessages;
    long streamBytes;

    /** Counts a packet that found no process. Timers and streams of a dead process do not count. */
    void missed(Input input) {
        if (input instanceof PacketArrival) {
            packetsMissed++;
        }
    }

    Totals totals(long inputs) {
        return new Totals(
                inputs,
                packets,
                bytes,
                packetsLost,
                packetsDuplicated,
                packetsMissed,
                packetsOverflowed,
                packetsQueueDropped,
                packetsCorrupted,
                packetsRefused,
                streamMessages,
                streamBytes);
    }
}
