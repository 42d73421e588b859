package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.topic.Topic;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The newest messages of one stream, without holes. Times are nanoseconds of this node's clock. */
final class MessageLog {
    /** A batch whose messages are numbered from {@code first}. */
    record Kept(long first, Batch batch, long published, long position) {
        long next() {
            return first + batch.count();
        }

        int index(long sequence) {
            return (int) (sequence - first);
        }
    }

    private final Retention retention;

    /** In order, after {@link #dropped} empty slots. A tree's nodes would lengthen the garbage collector's pauses. */
    private List<@Nullable Kept> batches = new ArrayList<>(1);

    private int dropped;
    private long first;
    private long next;
    private long bytes;
    private long unconfirmed;

    /** No message before the first was published later than this. */
    private long horizon;

    MessageLog(Retention retention) {
        this.retention = retention;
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

    /** Returns the batch with a message that the log holds. */
    Kept get(long sequence) {
        // Each batch has at least one message, so a search near either end is short.
        int low = (int) Math.max(dropped, batches.size() - (next - sequence));
        int high = (int) Math.min(batches.size() - 1, dropped + (sequence - first));
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (at(middle).first <= sequence) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return at(high);
    }

    private Kept at(int slot) {
        return requireNonNull(batches.get(slot));
    }

    /** Empties the log and continues at a sequence, whose predecessors were published by the given time. */
    void restartAt(long sequence, long time) {
        clear();
        first = sequence;
        next = sequence;
        horizon = time;
    }

    /** Returns the part of a batch that continues the log, or null. A former parent may have sent its start. */
    @Nullable Batch continuation(long sequence, Batch batch) {
        long known = next - sequence;
        return known >= 0 && known < batch.count() ? batch.from((int) known) : null;
    }

    void append(Batch batch, long published) {
        batches.add(new Kept(next, batch, published, retention.add(batch.weight())));
        next += batch.count();
        bytes += batch.weight();
    }

    /** Changes how many of the newest messages wait for a confirmation. */
    void countUnconfirmed(int more) {
        unconfirmed += more;
    }

    /** Returns the oldest message that waits for a confirmation, or {@link #next} if none does. */
    long firstUnconfirmed() {
        return next - unconfirmed;
    }

    /** Returns whether a message of the oldest batch waits for a confirmation. */
    boolean oldestUnconfirmed() {
        return get(first).next() > firstUnconfirmed();
    }

    /** Returns the first message that may have been published since the time; 1 if the log does not reach back so far. */
    long firstSince(long time) {
        long sequence = next;
        while (sequence > first && get(sequence - 1).published - time >= 0) {
            sequence = get(sequence - 1).first;
        }
        return sequence == first && horizon - time >= 0 ? 1 : sequence;
    }

    /** Returns where the history before a sequence starts. */
    long historyBefore(long sequence) {
        long start = Math.max(sequence, first);
        long room = Topic.MAX_HISTORY_BYTES;
        while (start > first && sequence - start < Topic.MAX_HISTORY && length(start - 1) <= room) {
            room -= length(--start);
        }
        return start;
    }

    private int length(long sequence) {
        Kept kept = get(sequence);
        return kept.batch.length(kept.index(sequence));
    }

    /** Drops what was published before the time, except for the history. */
    void expire(long time) {
        boolean allHistory = next - first <= Topic.MAX_HISTORY && bytes <= Topic.MAX_HISTORY_BYTES;
        long history = allHistory ? first : historyBefore(next);
        while (first < history && get(first).next() <= history && get(first).published - time < 0) {
            dropOldest();
        }
    }

    void clear() {
        while (first < next) {
            dropOldest();
        }
    }

    void dropOldest() {
        Kept oldest = requireNonNull(batches.set(dropped++, null));
        if (dropped > batches.size() / 2) {
            batches = new ArrayList<>(batches.subList(dropped, batches.size()));
            dropped = 0;
        }
        first = oldest.next();
        horizon = oldest.published;
        bytes -= oldest.batch.weight();
        retention.remove(oldest.batch.weight());
    }
}
