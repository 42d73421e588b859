package dev.hearsay.node.topic;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.EnumCounters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What waits for one listener. When it is full, the oldest messages become gaps. Thread-safe. */
public final class Inbox {
    private static final String WAKE = "a message of a topic";
    private static final byte[] NO_PAYLOAD = {};

    /** The last messages of a batch, or a gap if there is none. */
    private record Item(
            StreamId stream,
            long first,
            long last,
            @Nullable Batch batch) {
        long weight() {
            return batch == null ? Batch.weight(NO_PAYLOAD) : batch.weight();
        }
    }

    private final TopicListener<byte[]> listener;
    private final EnumCounters<TopicCount> counters;
    private final long maxBytes;
    private final BufferPool.Account backlog;
    private final ListenerQueue<String> calls;
    private final Deque<Item> items = new ArrayDeque<>();

    /** One gap for each stream. They are older than all items. */
    private final Map<StreamId, Item> overflow = new LinkedHashMap<>();

    private boolean closed;
    private boolean sealed;

    Inbox(
            TopicListener<byte[]> listener,
            Callbacks callbacks,
            EnumCounters<TopicCount> counters,
            long maxBytes,
            BufferPool.Account backlog) {
        this.backlog = backlog;
        this.listener = listener;
        this.counters = counters;
        this.maxBytes = maxBytes;
        this.calls = new ListenerQueue<>(wake -> deliverOne(), 1, callbacks, () -> {});
    }

    void messages(StreamId stream, long first, Batch batch) {
        add(new Item(stream, first, first + batch.count() - 1, batch));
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
        backlog.close();
        overflow.clear();
        return open;
    }

    /** Accepts nothing more, and has a leave wait for what it holds. */
    synchronized void seal() {
        sealed = true;
        calls.awaitUntilIdle();
    }

    private synchronized void add(Item item) {
        if (closed || sealed) {
            return;
        }
        items.add(item);
        backlog.add(item.weight());
        while (backlog.bytes() > maxBytes || (backlog.isOverdrawn() && items.size() > 1)) {
            Item oldest = items.remove();
            backlog.add(-oldest.weight());
            long first = overflow.getOrDefault(oldest.stream, oldest).first;
            overflow.put(oldest.stream, new Item(oldest.stream, first, oldest.last, null));
            if (overflow.size() > LocalTopic.MAX_STREAMS) {
                // The listener is stuck, and will hear of enough other gaps.
                overflow.remove(overflow.keySet().iterator().next());
            }
        }
    }

    /** Returns a gap, or an item whose first message is due. Its other messages stay. */
    private synchronized @Nullable Item take() {
        if (!overflow.isEmpty()) {
            return overflow.remove(overflow.keySet().iterator().next());
        }
        Item item = items.poll();
        if (item != null && item.batch != null && item.first < item.last) {
            items.addFirst(new Item(item.stream, item.first + 1, item.last, item.batch));
        } else if (item != null) {
            backlog.add(-item.weight());
        }
        return item;
    }

    private void deliverOne() {
        Item item = take();
        if (item == null) {
            return;
        }
        calls.offer(WAKE);
        StreamId stream = item.stream;
        if (item.batch == null) {
            Gap gap = new Gap(stream.publisher(), stream.session(), item.first, item.last);
            counters.add(TopicCount.MISSED, gap.count());
            listener.onGap(gap);
        } else {
            byte[] payload = item.batch.copyOfPayload(item.batch.count() - 1 - (int) (item.last - item.first));
            listener.onMessage(new TopicMessage<>(stream.publisher(), stream.session(), item.first, payload));
        }
    }
}
