package dev.hearsay.node.topic;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.node.runtime.Counters;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Bounds the bytes in all logs of a node. The longest log gives way, so a busy stream does not wipe out the history of
 * a quiet one. Messages that are still under way go last: one large message can make its log the longest.
 *
 * <p>A small heap lowers the default bound. Unconfirmed messages then count separately, so the node accepts the same
 * publishes with any heap, and a stalled topic does not displace the messages of other topics.
 */
final class Retention {
    /** Confirmed messages get one of this many parts of the heap. G1 can spend twice its size on a large array. */
    private static final int HEAP_PARTS = 8;

    private static final long MIN_BYTES = 2L * Topic.MAX_BYTES;

    /** Why a message is kept, from the weakest reason on. */
    private enum Need {
        REPAIR,
        /** It is among the node's newest messages, up to half the bound on confirmed ones. */
        RELAY,
        /** No other member is known to have it. */
        CONFIRMATION
    }

    private final Counters<TopicCount> counters;
    private final long maxBytes;
    private final long maxConfirmedBytes;
    private final LongSupplier unconfirmedBytes;
    private long appended;

    Retention(Counters<TopicCount> counters, MessageConfig config, long heapBytes, LongSupplier unconfirmedBytes) {
        this.counters = counters;
        this.maxBytes = maxBytes(config);
        boolean isDefault = config.maxBufferedBytes() == MessageConfig.DEFAULTS.maxBufferedBytes();
        this.maxConfirmedBytes = isDefault ? Math.min(maxBytes, Math.max(heapBytes / HEAP_PARTS, MIN_BYTES)) : maxBytes;
        this.unconfirmedBytes = unconfirmedBytes;
    }

    /** Returns the bound on each inbox, and on all logs together if the heap is large enough. */
    static long maxBytes(MessageConfig config) {
        return Math.max(config.maxBufferedBytes() / 4, MIN_BYTES);
    }

    /** Counts a batch. Returns its position in the bytes that this node has ever logged. */
    long add(long weight) {
        counters.add(TopicCount.BYTES_RETAINED, weight);
        appended += weight;
        return appended;
    }

    void remove(long weight) {
        counters.add(TopicCount.BYTES_RETAINED, -weight);
    }

    boolean exceeded() {
        return counters.get(TopicCount.BYTES_RETAINED) > bound();
    }

    private long bound() {
        return Math.min(maxBytes, maxConfirmedBytes + unconfirmedBytes.getAsLong());
    }

    /** Takes all logs of the node. Frees a little extra, so that not every message costs a search. */
    void evict(List<MessageLog> logs) {
        Queue<MessageLog> victims =
                new PriorityQueue<>(Comparator.comparing(this::needOfOldest).thenComparingLong(log -> -log.bytes()));
        logs.stream().filter(log -> log.bytes() > 0).forEach(victims::add);
        long target = bound() - maxConfirmedBytes / 64;
        while (counters.get(TopicCount.BYTES_RETAINED) > target) {
            MessageLog log = victims.remove();
            log.dropOldest();
            if (log.bytes() > 0) {
                victims.add(log);
            }
        }
    }

    private Need needOfOldest(MessageLog log) {
        if (log.oldestUnconfirmed()) {
            return Need.CONFIRMATION;
        }
        return appended - log.get(log.first()).position() < maxConfirmedBytes / 2 ? Need.RELAY : Need.REPAIR;
    }
}
