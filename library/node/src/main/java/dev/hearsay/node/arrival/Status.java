package dev.hearsay.node.arrival;

import dev.hearsay.api.message.RequestType;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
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
        /** It may still find the cluster, or has found it and fetches the state. */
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

    /** Makes the status of a member whose limits are unknown. */
    Status(Kind kind, int live) {
        this(kind, live, Integer.MAX_VALUE, Long.MAX_VALUE);
    }

    byte[] encode() {
        return new BinaryWriter()
                .ordinal(kind)
                .i32(live)
                .i32(maxEntries)
                .i64(maxBytes)
                .toArray();
    }

    /** Throws {@link MalformedException}, which fails the request. */
    static Status decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the status", bytes);
        return new Status(in.ordinal(Kind.values(), Kind.UNKNOWN), in.i32(), in.i32(), in.i64());
    }
}
