package dev.hearsay.node.topic;

import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the session of a stopped publisher ends. One value of shared state holds several ends.
 *
 * @param next the sequence after the last message
 * @param subscribedBy a subscription that began later, in milliseconds since 1970, is owed no message
 * @param incarnation of the publishing process
 */
record SessionEnd(StreamId stream, long next, long subscribedBy, long incarnation) {
    /** Packs the ends into values of at most that size. A value has at least one end. */
    static List<byte[]> encode(List<SessionEnd> ends, int maxBytes) {
        List<byte[]> values = new ArrayList<>();
        BinaryWriter value = new BinaryWriter();
        for (SessionEnd end : ends) {
            byte[] bytes = end.encode();
            if (value.size() > 0 && value.size() + bytes.length > maxBytes) {
                values.add(value.toArray());
                value = new BinaryWriter();
            }
            value.raw(bytes);
        }
        if (value.size() > 0) {
            values.add(value.toArray());
        }
        return values;
    }

    private byte[] encode() {
        BinaryWriter out = new BinaryWriter().text(U8, stream.topic()).text(U8, stream.publisher());
        return out.i64(stream.session(), next, subscribedBy)
                .i32((int) incarnation)
                .toArray();
    }

    /** Returns the ends in a value, or none if the value is malformed. */
    static List<SessionEnd> decode(byte[] value) {
        List<SessionEnd> ends = BinaryReader.readOrNull(value, SessionEnd::readAll);
        return ends == null ? List.of() : ends;
    }

    private static List<SessionEnd> readAll(BinaryReader in) {
        List<SessionEnd> ends = new ArrayList<>();
        while (in.hasMore()) {
            StreamId stream = new StreamId(in.text(U8), in.text(U8), in.i64());
            long next = in.i64();
            if (next < 2 || next >= TopicHead.MAX_SEQUENCE) {
                throw in.malformed("a session ends at " + next);
            }
            ends.add(new SessionEnd(stream, next, in.i64(), Integer.toUnsignedLong(in.i32())));
        }
        return ends;
    }
}
