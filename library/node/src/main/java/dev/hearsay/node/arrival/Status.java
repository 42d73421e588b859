package dev.hearsay.node.arrival;

import dev.hearsay.api.message.RequestType;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * A member's answer to a newcomer.
 *
 * @param live how many live members it knows
 */
record Status(Kind kind, int live) {
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.lifecycle").withTimeout(TIMEOUT);

    /** The order is that of the wire. */
    enum Kind {
        READY,
        /** It may still find the pool, or has found it and fetches the state. */
        JOINING,
        /** Its seeds have led to no ready member, and its time to search is not over. */
        WAITING,
        /** One of its seeds refuses it. */
        REFUSED,
        /** It agrees to found the pool. */
        FOUNDING,
        /** It waits for a seed that accepts connections, but does not answer. */
        STALLED,
        /** It has not answered, or is leaving. */
        UNKNOWN
    }

    byte[] encode() {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) kind.ordinal())
                .putInt(live)
                .array();
    }

    /** Throws {@link java.nio.BufferUnderflowException} if the bytes are too few. */
    static Status decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Status(Kind.values()[Math.min(in.get() & 0xFF, Kind.UNKNOWN.ordinal())], in.getInt());
    }
}
