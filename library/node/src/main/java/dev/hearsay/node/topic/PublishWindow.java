package dev.hearsay.node.topic;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.HashMap;
import java.util.Map;

/** Bounds the unconfirmed messages of a node. One topic gets a part, so a stalled one leaves room for others. Thread-safe. */
public final class PublishWindow {
    private final long maxBytes;
    private final long maxTopicBytes;
    private final Map<String, Long> byTopic = new HashMap<>();
    private long bytes;

    /** Makes a window that is smaller than the logs, so that they can hold what is unconfirmed. */
    public PublishWindow(MessageConfig config, long heapBytes) {
        long share = HeapBudget.TOPICS.of(heapBytes, config);
        this.maxBytes = Math.min(Retention.maxBytes(config) / 2, share - share / 8);
        this.maxTopicBytes = Math.min(Retention.maxBytes(config) / 4, share - share / 4);
    }

    /** Takes room for a message. Returns false if there is none. */
    synchronized boolean reserve(String topic, long weight) {
        long ofTopic = byTopic.getOrDefault(topic, 0L);
        if (bytes >= maxBytes || ofTopic >= maxTopicBytes) {
            return false;
        }
        bytes += weight;
        byTopic.put(topic, ofTopic + weight);
        return true;
    }

    /** Returns the weight of all unconfirmed messages. */
    synchronized long bytes() {
        return bytes;
    }

    /** Describes the bound, for a refusal. */
    public String rule() {
        return "at most " + maxTopicBytes + " bytes of a topic and " + maxBytes
                + " of all may be unconfirmed. Wait for earlier messages, or raise maxBufferedBytes";
    }

    synchronized void release(String topic, long weight) {
        bytes -= weight;
        byTopic.merge(topic, -weight, Long::sum);
        byTopic.remove(topic, 0L);
    }
}
