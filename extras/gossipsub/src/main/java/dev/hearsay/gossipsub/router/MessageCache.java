package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The accepted messages of the last few heartbeats, which are announced to neighbors and sent on request. */
final class MessageCache {
    /** What a message is charged beyond its fields, so that the bound on bytes also holds for tiny ones. */
    private static final int OVERHEAD_BYTES = 256;

    private final Context context;
    private final Map<String, Map<MessageId, Cached>> byTopic = new LinkedHashMap<>();
    private final Deque<Cached> byAge = new ArrayDeque<>();
    private long bytes;

    /** A message, the heartbeat in which it came, and a neighbor for each time that it was asked for. */
    record Cached(SeenCache.Entry entry, Rpc.Message message, int tick, List<Neighbor> requests) {}

    MessageCache(Context context) {
        this.context = context;
    }

    long bytes() {
        return bytes;
    }

    void add(SeenCache.Entry entry, Rpc.Message message) {
        Cached cached = new Cached(entry, message, context.tick, new ArrayList<>());
        byTopic.computeIfAbsent(entry.topic, name -> new LinkedHashMap<>()).put(entry.id, cached);
        byAge.addLast(cached);
        bytes += message.size() + OVERHEAD_BYTES;
        while (bytes > context.config.bounds.cachedBytes()) {
            removeOldest();
            context.drop(DropReason.CACHE_FULL);
        }
    }

    /** Returns the messages that a neighbor may mean by an id. It names no topic, so there can be one for each. */
    List<Cached> find(MessageId id) {
        MessageId normalized = IdFormat.normalize(id);
        List<Cached> found = new ArrayList<>();
        for (Map<MessageId, Cached> messages : byTopic.values()) {
            Cached cached = messages.get(id);
            if (cached == null && !normalized.equals(id)) {
                cached = messages.get(normalized);
            }
            if (cached != null) {
                found.add(cached);
            }
        }
        return found;
    }

    /** Returns the ids that are still to be announced, oldest first. */
    List<MessageId> recent(String topic) {
        List<MessageId> ids = new ArrayList<>();
        Map<MessageId, Cached> messages = byTopic.get(topic);
        if (messages != null) {
            for (Cached cached : messages.values()) {
                if (context.tick - cached.tick() <= context.config.gossipHeartbeats) {
                    ids.add(cached.entry().id);
                }
            }
        }
        return ids;
    }

    void expire() {
        while (!byAge.isEmpty() && context.tick - byAge.getFirst().tick() > context.config.cacheHeartbeats) {
            removeOldest();
        }
    }

    private void removeOldest() {
        Cached oldest = byAge.removeFirst();
        SeenCache.Entry entry = oldest.entry();
        entry.senders = null;
        bytes -= oldest.message().size() + OVERHEAD_BYTES;
        Map<MessageId, Cached> messages = byTopic.get(entry.topic);
        if (messages != null) {
            messages.remove(entry.id);
            if (messages.isEmpty()) {
                byTopic.remove(entry.topic);
            }
        }
    }
}
