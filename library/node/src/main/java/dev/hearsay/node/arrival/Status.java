package dev.hearsay.node.arrival;

import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Bytes;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
import dev.hearsay.wire.binary.Width;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A member's answer to a newcomer.
 *
 * @param live how many live members it knows
 * @param maxEntries its limit on entries of shared state
 * @param maxBytes its limit on their size
 * @param blank whether it has neither entries nor dropped tombstones, so that a merge has nothing to fetch from it
 * @param absentees presence's briefing; empty if the answer has none
 */
record Status(Kind kind, int live, int maxEntries, long maxBytes, Outlook outlook, boolean blank, Bytes absentees) {
    /** The longest time for which a member holds a question. The link notices a silent member long before that. */
    static final Duration HOLD = Duration.ofMinutes(1);

    /** A question that is answered at once. A shorter timeout would have members that start together repeat theirs. */
    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.lifecycle").withTimeout(Duration.ofSeconds(8));

    static final RequestType<byte[], byte[]> HELD_REQUEST = REQUEST.withTimeout(HOLD.plusSeconds(15));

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
        UNKNOWN;

        /** Returns whether a member with that status has a sign that a cluster exists. */
        static boolean isSign(@Nullable Kind kind) {
            return kind == REFUSED || kind == STALLED;
        }
    }

    /** The order is that of the wire. */
    enum Outlook {
        /** The member has given no answer, or one that this release does not know. */
        UNSTATED,
        /** As far as it knows, it only needs time. */
        ADVANCING,
        /** It waits for something that may never happen. */
        BLOCKED,
        /** It waits for more of its own seeds, which may have the cluster's data. */
        NO_MAJORITY
    }

    /** Makes the status of a member whose limits are unknown. */
    Status(Kind kind, int live) {
        this(kind, live, Integer.MAX_VALUE, Long.MAX_VALUE, Outlook.UNSTATED, false, Bytes.EMPTY);
    }

    Status with(Bytes briefing) {
        return new Status(kind, live, maxEntries, maxBytes, outlook, blank, briefing);
    }

    /** Returns whether a question that names the other status is due for an answer. */
    boolean differsFrom(Status other) {
        return kind != other.kind || outlook != other.outlook || blank != other.blank;
    }

    /** Returns the question of a member that has had this answer, or none. */
    static byte[] question(@Nullable Status last) {
        BinaryWriter out = new BinaryWriter();
        return out.optional(
                        last,
                        known -> out.ordinal(known.kind).ordinal(known.outlook).flag(known.blank))
                .toArray();
    }

    byte[] encode() {
        return new BinaryWriter()
                .ordinal(kind)
                .i32(live)
                .i32(maxEntries)
                .i64(maxBytes)
                .ordinal(outlook)
                .flag(blank)
                .bytes(Width.I32, absentees.toArray())
                .toArray();
    }

    /** Throws {@link MalformedException}, which fails the request. */
    static Status decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the status", bytes);
        return new Status(
                in.ordinal(Kind.values(), Kind.UNKNOWN),
                in.i32(),
                in.i32(),
                in.i64(),
                in.ordinal(Outlook.values(), Outlook.UNSTATED),
                in.flag(),
                Bytes.adopt(in.bytes(Width.I32)));
    }
}
