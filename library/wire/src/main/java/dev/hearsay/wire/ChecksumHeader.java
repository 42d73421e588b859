package dev.hearsay.wire;

import dev.hearsay.core.Message;

/** Which packets have a checksum, and what it costs. */
final class ChecksumHeader {
    /** A kind byte and a CRC-32. */
    static final int SIZE = 5;

    private ChecksumHeader() {}

    /** Returns whether a packet with that message has a checksum: all do that can carry news. */
    static boolean isSentWith(Message message) {
        return !(message instanceof Message.Ping
                || message instanceof Message.IndirectPing
                || message instanceof Message.Ack
                || message instanceof Message.Nack);
    }
}
