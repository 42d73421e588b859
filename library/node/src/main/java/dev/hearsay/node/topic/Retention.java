package dev.hearsay.node.topic;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Bounds the bytes in all logs of a node. The longest log gives way, so a busy stream does not wipe out the history of
 * a quiet one. Messages that are still under way go last: one large message can make its log the longest.
 *
 * <p>A small heap lowers the default bound. Confirmed messages then get three quarters of it, and give way to unconfirmed
 * ones.
 */
final class Retention {
    private static final long MIN_BYTES = 2L * Topic.MAX_BYTES;

    /** A search visits every log, and so makes room for about one small message in each. */
    private static final long EXTRA_BYTES_PER_LOG = 256;

    /** Why a message is kept, from the weakest reason on. */
    private enum Need {
        REPAIR,
        /** It is among the node's newest messages, up to half the bound on confirmed ones. */
        RELAY,
        /** No other member is known to have it. */
        CONFIRMATION
    }

    private final EnumCounters<TopicCount> counters;
    private final HeapBudget budget;
    private final long maxBytes;
    private final long heapShare;
    private final long maxConfirmedBytes;
    private final LongSupplier unconfirmedBytes;
    private long appended;

    Retention(
            EnumCounters<TopicCount> counters, MessageConfig config, HeapBudget budget, LongSupplier unconfirmedBytes) {
        this.counters = counters;
        this.budget = budget;
        this.maxBytes = maxBytes(config);
        this.heapShare = budget.bytes(HeapBudget.Share.TOPICS, config);
        this.maxConfirmedBytes = Math.min(maxBytes, Math.max(heapShare - heapShare / 4, MIN_BYTES));
        this.unconfirmedBytes = unconfirmedBytes;
    }

    /** Returns the bound on each inbox, and on all logs together if the heap is large enough. */
    static long maxBytes(MessageConfig config) {
        return Math.max(config.maxBufferedBytes() / 4, MIN_BYTES);
    }

    /** Counts a batch. Returns its position in the bytes that this node has ever logged. */
    long add(long weight) {
        counters.add(TopicCount.BYTES_RETAINED, weight);
        budget.count(weight);
        appended += weight;
        return appended;
    }

    void remove(long weight) {
        counters.add(TopicCount.BYTES_RETAINED, -weight);
        budget.count(-weight);
    }

    boolean exceeded() {
        return counters.get(TopicCount.BYTES_RETAINED) > bound();
    }

    private long bound() {
        long unconfirmed = unconfirmedBytes.getAsLong();
        long confirmed = Math.min(maxConfirmedBytes, Math.max(heapShare - unconfirmed, MIN_BYTES));
        return Math.min(maxBytes, confirmed + unconfirmed);
    }

    /** Takes all logs of the node. Frees a little extra, so that not every message costs a search. */
    void evict(List<MessageLog> logs) {
        Queue<MessageLog> victims =
                new PriorityQueue<>(Comparator.comparing(this::needOfOldest).thenComparingLong(log -> -log.bytes()));
        logs.stream().filter(log -> log.bytes() > 0).forEach(victims::add);
        long extra = Math.max(maxConfirmedBytes / 64, EXTRA_BYTES_PER_LOG * logs.size());
        long target = bound() - Math.min(maxConfirmedBytes / 8, extra);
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
