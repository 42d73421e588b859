package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.Counters;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Bounds the bytes in all logs of a node. The longest log gives way, so a busy stream does not wipe out the history of
 * a quiet one. Messages that are still under way go last: one large message can make its log the longest.
 */
final class Retention {
    /** Why a message is kept, from the weakest reason on. */
    private enum Need {
        REPAIR,
        /** It is among the node's newest messages, up to half the bound. */
        RELAY,
        /** No other member is known to have it. */
        CONFIRMATION
    }

    private final Counters<TopicCount> counters;
    private final long maxBytes;
    private long appended;

    Retention(Counters<TopicCount> counters, long maxBytes) {
        this.counters = counters;
        this.maxBytes = maxBytes;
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
        return counters.get(TopicCount.BYTES_RETAINED) > maxBytes;
    }

    /** Takes all logs of the node. Frees a little extra, so that not every message costs a search. */
    void evict(List<MessageLog> logs) {
        Queue<MessageLog> victims =
                new PriorityQueue<>(Comparator.comparing(this::needOfOldest).thenComparingLong(log -> -log.bytes()));
        logs.stream().filter(log -> log.bytes() > 0).forEach(victims::add);
        while (counters.get(TopicCount.BYTES_RETAINED) > maxBytes - maxBytes / 64) {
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
        return appended - log.get(log.first()).position() < maxBytes / 2 ? Need.RELAY : Need.REPAIR;
    }
}
