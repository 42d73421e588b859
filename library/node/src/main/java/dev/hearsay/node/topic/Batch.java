package dev.hearsay.node.topic;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive messages that were published at one moment. They are kept, relayed and queued as one array, so a member
 * pays for each batch instead of each message. Immutable.
 *
 * <p>The body of one message is its payload. That of several has their payloads, their lengths and their count. Each
 * number has two bytes.
 *
 * @param ends where each payload ends in the body
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Batch(byte[] body, int[] ends) {
    /** The most weight of several messages. More would save little, and logs and inboxes drop whole batches. */
    static final int MAX_WEIGHT = 64 << 10;

    /** Counted for each message, so that empty ones are bounded too. */
    private static final int OVERHEAD_BYTES = 128;

    /** Shares the payload, which must not change. */
    static Batch of(byte[] payload) {
        return new Batch(payload, new int[] {payload.length});
    }

    /** Takes one payload, or several within {@link #MAX_WEIGHT}. */
    static Batch of(List<byte[]> payloads) {
        if (payloads.size() == 1) {
            return of(payloads.get(0));
        }
        int[] ends = new int[payloads.size()];
        int end = 0;
        for (int i = 0; i < ends.length; i++) {
            end += payloads.get(i).length;
            ends[i] = end;
        }
        ByteBuffer body = ByteBuffer.allocate(end + (ends.length + 1) * Character.BYTES);
        payloads.forEach(body::put);
        payloads.forEach(payload -> body.putChar((char) payload.length));
        return new Batch(body.putChar((char) ends.length).array(), ends);
    }

    /** Reads the body of several messages. Returns null if it is malformed or too heavy. */
    static @Nullable Batch decode(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        int count = body.length < Character.BYTES ? 0 : in.getChar(body.length - Character.BYTES);
        int lengthsAt = body.length - (count + 1) * Character.BYTES;
        if (count < 2 || lengthsAt < 0 || lengthsAt + count * OVERHEAD_BYTES > MAX_WEIGHT) {
            return null;
        }
        int[] ends = new int[count];
        int end = 0;
        for (int i = 0; i < count; i++) {
            end += in.getChar(lengthsAt + i * Character.BYTES);
            ends[i] = end;
        }
        return end == lengthsAt ? new Batch(body, ends) : null;
    }

    /** Returns what a message counts towards the bounds on memory. */
    static long weight(byte[] payload) {
        return (long) OVERHEAD_BYTES + payload.length;
    }

    long weight() {
        return (long) OVERHEAD_BYTES * count() + start(count());
    }

    int count() {
        return ends.length;
    }

    int length(int index) {
        return ends[index] - start(index);
    }

    /** Returns a payload, which must not be changed. */
    byte[] payload(int index) {
        return count() == 1 ? body : copyOfPayload(index);
    }

    byte[] copyOfPayload(int index) {
        return Arrays.copyOfRange(body, start(index), ends[index]);
    }

    /** Returns the messages from an index on. There must be one. */
    Batch from(int index) {
        return index == 0
                ? this
                : of(IntStream.range(index, count()).mapToObj(this::payload).toList());
    }

    private int start(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }
}
