package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.HashMap;
import java.util.Map;

/** Bounds the unconfirmed messages of a node. One topic gets a part, so a stalled one leaves room for others. Thread-safe. */
public final class PublishWindow {
    private final long maxBytes;
    private final long maxTopicBytes;
    private final BufferPool pool;
    private final Map<String, BufferPool.Account> byTopic = new HashMap<>();
    private long bytes;

    /** Makes a window that is smaller than the logs, so that they can hold what is unconfirmed. */
    public PublishWindow(MessageConfig config, HeapBudget budget) {
        long share = budget.bytes(HeapBudget.Share.TOPICS, config);
        this.maxBytes = Retention.maxBytes(config) / 2;
        this.maxTopicBytes = Retention.maxBytes(config) / 4;
        this.pool = new BufferPool(budget, share - share / 8, left -> Math.min(left, share - share / 4));
    }

    /** Takes room for a message. Returns false if there is none. */
    synchronized boolean reserve(String topic, long weight) {
        BufferPool.Account ofTopic = byTopic.getOrDefault(topic, pool.open());
        if (bytes >= maxBytes || ofTopic.bytes() >= maxTopicBytes || !ofTopic.tryAdd(weight)) {
            return false;
        }
        bytes += weight;
        byTopic.put(topic, ofTopic);
        return true;
    }

    /** Returns the weight of all unconfirmed messages. */
    synchronized long bytes() {
        return bytes;
    }

    /** Describes the bound, for a refusal. */
    public String rule() {
        return "at most " + maxTopicBytes + " bytes of a topic and " + maxBytes
                + " of all may be unconfirmed, or less in a small heap. Wait for earlier messages, or raise maxBufferedBytes";
    }

    synchronized void release(String topic, long weight) {
        bytes -= weight;
        BufferPool.Account ofTopic = requireNonNull(byTopic.get(topic));
        ofTopic.add(-weight);
        if (ofTopic.bytes() == 0) {
            byTopic.remove(topic);
        }
    }
}
