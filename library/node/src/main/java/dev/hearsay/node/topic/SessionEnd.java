package dev.hearsay.node.topic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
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
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        for (SessionEnd end : ends) {
            byte[] bytes = end.encode();
            if (value.size() > 0 && value.size() + bytes.length > maxBytes) {
                values.add(value.toByteArray());
                value.reset();
            }
            value.writeBytes(bytes);
        }
        if (value.size() > 0) {
            values.add(value.toByteArray());
        }
        return values;
    }

    private byte[] encode() {
        byte[] topic = stream.topic().getBytes(UTF_8);
        byte[] publisher = stream.publisher().getBytes(UTF_8);
        return ByteBuffer.allocate(2 + topic.length + publisher.length + 3 * Long.BYTES + Integer.BYTES)
                .put((byte) topic.length)
                .put(topic)
                .put((byte) publisher.length)
                .put(publisher)
                .putLong(stream.session())
                .putLong(next)
                .putLong(subscribedBy)
                .putInt((int) incarnation)
                .array();
    }

    /** Returns the ends in a value, or none if the value is malformed. */
    static List<SessionEnd> decode(byte[] value) {
        List<SessionEnd> ends = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(value);
        try {
            while (in.hasRemaining()) {
                int start = in.position();
                StreamId stream = new StreamId(text(in), text(in), in.getLong());
                SessionEnd end =
                        new SessionEnd(stream, in.getLong(), in.getLong(), Integer.toUnsignedLong(in.getInt()));
                // Decoding changes names that are not UTF-8.
                boolean unchanged = in.slice(start, in.position() - start).equals(ByteBuffer.wrap(end.encode()));
                if (!unchanged || end.next < 2 || end.next >= TopicHead.MAX_SEQUENCE) {
                    return List.of();
                }
                ends.add(end);
            }
            return ends;
        } catch (BufferUnderflowException truncated) {
            return List.of();
        }
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[Byte.toUnsignedInt(in.get())];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }
}
