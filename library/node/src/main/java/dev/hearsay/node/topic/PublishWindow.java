package dev.hearsay.node.topic;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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

    /** Takes room for a message. Returns what gives it back, or null if there is none. */
    public synchronized @Nullable Runnable reserve(String topic, byte[] payload) {
        long weight = Batch.weight(payload);
        if (bytes >= maxBytes || byTopic.getOrDefault(topic, 0L) >= maxTopicBytes) {
            return null;
        }
        count(topic, weight);
        return () -> count(topic, -weight);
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

    private synchronized void count(String topic, long more) {
        bytes += more;
        byTopic.merge(topic, more, Long::sum);
        byTopic.remove(topic, 0L);
    }
}
