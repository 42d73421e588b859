package dev.hearsay.node.topic;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.runtime.Counters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What waits for one listener. When it is full, the oldest messages become gaps. Thread-safe. */
public final class Inbox {
    private static final String WAKE = "a message of a topic";
    private static final byte[] NO_PAYLOAD = {};

    /** A message, or a gap if there is no payload. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and shared with the log to save a copy.
    private record Item(StreamId stream, long first, long last, byte @Nullable [] payload) {
        long weight() {
            return MessageLog.weight(payload == null ? NO_PAYLOAD : payload);
        }
    }

    private final TopicListener<byte[]> listener;
    private final Counters<TopicCount> counters;
    private final long maxBytes;
    private final ListenerQueue<String> calls;
    private final Deque<Item> items = new ArrayDeque<>();

    /** One gap for each stream. They are older than all items. */
    private final Map<StreamId, Item> overflow = new LinkedHashMap<>();

    private long bytes;
    private boolean closed;

    Inbox(TopicListener<byte[]> listener, Callbacks callbacks, Counters<TopicCount> counters, long maxBytes) {
        this.listener = listener;
        this.counters = counters;
        this.maxBytes = maxBytes;
        this.calls = new ListenerQueue<>(wake -> deliverOne(), wake -> 1, 1, callbacks, new AtomicLong(), () -> {});
    }

    void message(StreamId stream, long sequence, byte[] payload) {
        add(new Item(stream, sequence, sequence, payload));
        calls.offer(WAKE);
    }

    void gap(StreamId stream, long first, long last) {
        add(new Item(stream, first, last, null));
        calls.offer(WAKE);
    }

    /** Ends delivery. Returns false if it had ended before. */
    public synchronized boolean close() {
        boolean open = !closed;
        closed = true;
        items.clear();
        overflow.clear();
        return open;
    }

    private synchronized void add(Item item) {
        if (closed) {
            return;
        }
        items.add(item);
        bytes += item.weight();
        while (bytes > maxBytes) {
            Item oldest = items.remove();
            bytes -= oldest.weight();
            long first = overflow.getOrDefault(oldest.stream, oldest).first;
            overflow.put(oldest.stream, new Item(oldest.stream, first, oldest.last, null));
            if (overflow.size() > LocalTopic.MAX_STREAMS) {
                // The listener is stuck, and will hear of enough other gaps.
                overflow.remove(overflow.keySet().iterator().next());
            }
        }
    }

    private synchronized @Nullable Item take() {
        if (!overflow.isEmpty()) {
            return overflow.remove(overflow.keySet().iterator().next());
        }
        Item item = items.poll();
        bytes -= item == null ? 0 : item.weight();
        return item;
    }

    private void deliverOne() {
        Item item = take();
        if (item == null) {
            return;
        }
        calls.offer(WAKE);
        StreamId stream = item.stream;
        if (item.payload == null) {
            Gap gap = new Gap(stream.publisher(), stream.session(), item.first, item.last);
            counters.add(TopicCount.MISSED, gap.count());
            listener.onGap(gap);
        } else {
            listener.onMessage(new TopicMessage<>(stream.publisher(), stream.session(), item.first, item.payload));
        }
    }
}
