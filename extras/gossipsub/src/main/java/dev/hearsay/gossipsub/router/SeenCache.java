package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages that have recently passed the signature check, and what became of them.
 *
 * <p>Each topic has its own ids. Where ids are hashes of the content, an attacker could otherwise suppress a message by
 * sending it to the wrong topic first.
 */
final class SeenCache {
    private final Context context;
    private final Map<String, Map<MessageId, Entry>> byTopic = new HashMap<>();
    private final Deque<Entry> byAge = new ArrayDeque<>();

    /** A message begins as {@code VALIDATING}, unless it is our own, and changes its state once. */
    enum State {
        VALIDATING,
        ACCEPTED,
        REJECTED,
        IGNORED
    }

    static final class Entry {
        final String topic;
        final MessageId id;
        final long seenAt;
        State state = State.VALIDATING;
        long acceptedAt;

        /** The neighbors that have sent a copy. Null once further copies no longer count for a score. */
        @Nullable List<Neighbor> senders = new ArrayList<>();

        Entry(String topic, MessageId id, long seenAt) {
            this.topic = topic;
            this.id = id;
            this.seenAt = seenAt;
        }
    }

    SeenCache(Context context) {
        this.context = context;
    }

    int size() {
        return byAge.size();
    }

    @Nullable Entry get(String topic, MessageId id) {
        Map<MessageId, Entry> entries = byTopic.get(topic);
        return entries == null ? null : entries.get(id);
    }

    Entry add(String topic, MessageId id) {
        if (byAge.size() >= context.config.bounds.seenIds()) {
            forget(byAge.removeFirst());
            context.drop(DropReason.SEEN_FULL);
        }
        Entry entry = new Entry(topic, id, context.now);
        byTopic.computeIfAbsent(topic, name -> new HashMap<>()).put(id, entry);
        byAge.addLast(entry);
        return entry;
    }

    /** Lets the next copy of a message count as the first. */
    void forget(Entry entry) {
        Map<MessageId, Entry> entries = byTopic.get(entry.topic);
        if (entries != null && entries.get(entry.id) == entry) {
            entries.remove(entry.id);
            if (entries.isEmpty()) {
                byTopic.remove(entry.topic);
            }
        }
    }

    void expire() {
        while (!byAge.isEmpty() && context.now - byAge.getFirst().seenAt >= context.config.seenNanos) {
            forget(byAge.removeFirst());
        }
    }
}
