package dev.hearsay.node.topic;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import org.jspecify.annotations.Nullable;

/**
 * The head of a topic's frame. Each one announces what its sender holds.
 *
 * @param first the oldest message that the sender holds
 * @param next the one after its newest; 0 if it has not started on the stream
 * @param sequence see {@link Type}
 * @param detail see {@link Type}
 * @param incarnation of the publishing process; 0 if it is unknown
 */
record TopicHead(Type type, StreamId stream, long first, long next, long sequence, long detail, long incarnation) {
    private static final Type[] TYPES = Type.values();
    static final long MAX_SEQUENCE = 1L << 62;

    /** The ordinal is on the wire. */
    enum Type {
        /** The sender does not push to the receiver. The detail is the sender's clock. */
        IHAVE,
        /** Asks for all messages from the sequence on. If that is 0, the detail is the time of subscribing, by the receiver's clock. */
        GRAFT,
        /** Ends the pushing. */
        PRUNE,
        /** The sender pushes, but nothing before the sequence. After a graft at 0, the detail is the first message that is not history. */
        PUSHING,
        /** The body is the message with the sequence. The detail is its age. */
        GOSSIP,
        /** Like a gossip, with a {@link Batch} from the sequence on. */
        BATCH
    }

    byte[] encode() {
        BinaryWriter out = new BinaryWriter().ordinal(type).text(stream.topic()).text(stream.publisher());
        out.i64(stream.session(), first, next, sequence, detail);
        return out.i32((int) incarnation).toArray();
    }

    /** Returns null if the head is malformed or of an unknown type. Later releases may append fields. */
    static @Nullable TopicHead decode(byte[] bytes) {
        return BinaryReader.readOrNull(bytes, in -> {
            int type = in.u8();
            if (type >= TYPES.length) {
                return null;
            }
            StreamId stream = new StreamId(in.text(), in.text(), in.i64());
            TopicHead head = new TopicHead(
                    TYPES[type], stream, in.i64(), in.i64(), in.i64(), in.i64(), Integer.toUnsignedLong(in.i32()));
            return head.consistent() ? head : null;
        });
    }

    private boolean consistent() {
        return 0 <= first
                && first <= next
                && next < MAX_SEQUENCE
                && switch (type) {
                    case IHAVE, PRUNE -> true;
                    case GRAFT -> sequence == next;
                    case PUSHING -> sequence > 0 && sequence < MAX_SEQUENCE && detail >= 0 && detail <= next;
                    case GOSSIP, BATCH -> sequence > 0 && sequence < next && detail >= 0;
                };
    }
}
