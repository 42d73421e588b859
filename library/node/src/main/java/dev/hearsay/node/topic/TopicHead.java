package dev.hearsay.node.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The head of a topic's frame. Each one announces what its sender holds.
 *
 * @param first the oldest message that the sender holds
 * @param next the one after its newest; 0 if it has not started on the stream
 * @param sequence see {@link Type}
 * @param detail see {@link Type}
 * @param incarnation of the publishing process; 0 if it is unknown, as behind a member of an earlier release
 */
record TopicHead(Type type, StreamId stream, long first, long next, long sequence, long detail, long incarnation) {
    private static final Type[] TYPES = Type.values();
    private static final int REPLACEMENT = 0xFFFD;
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
        /** Like a gossip, with a {@link Batch} from the sequence on. Only for a member whose graft has asked for it. */
        BATCH
    }

    byte[] encode() {
        byte[] topic = stream.topic().getBytes(UTF_8);
        byte[] publisher = stream.publisher().getBytes(UTF_8);
        return ByteBuffer.allocate(
                        1 + 2 * Short.BYTES + topic.length + publisher.length + 5 * Long.BYTES + Integer.BYTES)
                .put((byte) type.ordinal())
                .putShort((short) topic.length)
                .put(topic)
                .putShort((short) publisher.length)
                .put(publisher)
                .putLong(stream.session())
                .putLong(first)
                .putLong(next)
                .putLong(sequence)
                .putLong(detail)
                .putInt((int) incarnation)
                .array();
    }

    /** Returns null if the head is malformed or of an unknown type. Later releases may append fields. */
    static @Nullable TopicHead decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            int type = Byte.toUnsignedInt(in.get());
            if (type >= TYPES.length) {
                return null;
            }
            StreamId stream = new StreamId(text(in), text(in), in.getLong());
            TopicHead head = new TopicHead(
                    TYPES[type], stream, in.getLong(), in.getLong(), in.getLong(), in.getLong(), incarnation(in));
            return head.consistent() && head.hasNamesOf(bytes, in.position()) ? head : null;
        } catch (BufferUnderflowException truncated) {
            return null;
        }
    }

    /** Decoding changes names that are not UTF-8, and they could outgrow a head when they are passed on. */
    private boolean hasNamesOf(byte[] bytes, int length) {
        if (stream.topic().indexOf(REPLACEMENT) < 0 && stream.publisher().indexOf(REPLACEMENT) < 0) {
            return true;
        }
        byte[] again = encode();
        return again.length - Integer.BYTES == length && Arrays.equals(again, 0, length, bytes, 0, length);
    }

    /** Leaves the position after the fields that every release sends. */
    private static long incarnation(ByteBuffer in) {
        return in.remaining() < Integer.BYTES ? 0 : Integer.toUnsignedLong(in.getInt(in.position()));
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

    private static String text(ByteBuffer in) {
        int length = Short.toUnsignedInt(in.getShort());
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }
}
