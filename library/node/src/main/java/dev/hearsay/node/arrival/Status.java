package dev.hearsay.node.arrival;

import dev.hearsay.api.message.RequestType;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * A member's answer to a newcomer.
 *
 * @param live how many live members it knows
 * @param maxEntries its limit on entries of shared state
 * @param maxBytes its limit on their size
 */
record Status(Kind kind, int live, int maxEntries, long maxBytes) {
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
        /** One of its seeds refuses it, or its name is taken. */
        REFUSED,
        /** It has no objection to a bootstrap. */
        FOUNDING,
        /** One of its seeds hangs, or cannot be looked up. */
        STALLED,
        /** It has not answered, or is leaving. */
        UNKNOWN
    }

    /** Makes the status of a member whose limits are unknown. 0.5 and earlier neither send nor read them. */
    Status(Kind kind, int live) {
        this(kind, live, Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    byte[] encode() {
        return ByteBuffer.allocate(1 + 2 * Integer.BYTES + Long.BYTES)
                .put((byte) kind.ordinal())
                .putInt(live)
                .putInt(maxEntries)
                .putLong(maxBytes)
                .array();
    }

    /** Throws {@link java.nio.BufferUnderflowException} if the bytes are too few. */
    static Status decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        Kind kind = Kind.values()[Math.min(in.get() & 0xFF, Kind.UNKNOWN.ordinal())];
        int live = in.getInt();
        return in.hasRemaining() ? new Status(kind, live, in.getInt(), in.getLong()) : new Status(kind, live);
    }
}
