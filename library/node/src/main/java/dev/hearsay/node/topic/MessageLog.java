package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.topic.Topic;
import java.util.Map;
import java.util.TreeMap;

/** The newest messages of one stream, without holes. Times are nanoseconds of this node's clock. */
final class MessageLog {
    /** Counted for each message, so that empty ones are bounded too. */
    private static final int OVERHEAD_BYTES = 128;

    @SuppressWarnings("ArrayRecordComponent") // Never compared, and shared with frames to save a copy.
    record Kept(byte[] payload, long published, long position) {}

    private final Retention retention;
    private final Map<Long, Kept> messages = new TreeMap<>();
    private long first;
    private long next;
    private long bytes;
    private long unconfirmed;

    /** No message before the first was published later than this. */
    private long horizon;

    MessageLog(Retention retention) {
        this.retention = retention;
    }

    static long weight(byte[] payload) {
        return (long) OVERHEAD_BYTES + payload.length;
    }

    long first() {
        return first;
    }

    long next() {
        return next;
    }

    long bytes() {
        return bytes;
    }

    boolean started() {
        return next > 0;
    }

    Kept get(long sequence) {
        return requireNonNull(messages.get(sequence));
    }

    /** Empties the log and continues at a sequence, whose predecessors were published by the given time. */
    void restartAt(long sequence, long time) {
        clear();
        first = sequence;
        next = sequence;
        horizon = time;
    }

    void append(byte[] payload, long published) {
        messages.put(next++, new Kept(payload, published, retention.add(weight(payload))));
        bytes += weight(payload);
    }

    /** Changes how many of the newest messages wait for a confirmation. */
    void countUnconfirmed(int more) {
        unconfirmed += more;
    }

    boolean allUnconfirmed() {
        return next - first <= unconfirmed;
    }

    /** Returns the first message that may have been published since the time; 1 if the log does not reach back so far. */
    long firstSince(long time) {
        long sequence = next;
        while (sequence > first && get(sequence - 1).published - time >= 0) {
            sequence--;
        }
        return sequence == first && horizon - time >= 0 ? 1 : sequence;
    }

    /** Returns where the history before a sequence starts. */
    long historyBefore(long sequence) {
        long start = Math.max(sequence, first);
        long room = Topic.MAX_HISTORY_BYTES;
        while (start > first && sequence - start < Topic.MAX_HISTORY && get(start - 1).payload.length <= room) {
            room -= get(--start).payload.length;
        }
        return start;
    }

    /** Drops what was published before the time, except for the history. */
    void expire(long time) {
        long history = historyBefore(next);
        while (first < history && get(first).published - time < 0) {
            dropOldest();
        }
    }

    void clear() {
        while (first < next) {
            dropOldest();
        }
    }

    void dropOldest() {
        Kept oldest = requireNonNull(messages.remove(first++));
        horizon = oldest.published;
        bytes -= weight(oldest.payload);
        retention.remove(weight(oldest.payload));
    }
}
