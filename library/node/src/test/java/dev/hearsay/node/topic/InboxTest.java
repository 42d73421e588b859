package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class InboxTest implements TopicListener<byte[]> {
    private static final StreamId STREAM = new StreamId("prices", "publisher", 1);
    private static final Batch THREE = Batch.of(List.of(new byte[] {7}, new byte[] {8}, new byte[] {9}));

    private final List<String> heard = new ArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Inbox inbox = new Inbox(
            this,
            Callbacks.on(tasks::add),
            new EnumCounters<>("", TopicCount.class),
            THREE.weight(),
            BufferPool.ofListeners(new HeapBudget(0), Long.MAX_VALUE).open());

    @Override
    public void onMessage(TopicMessage<byte[]> message) {
        heard.add(message.sequence() + "=" + message.payload()[0]);
        if (message.sequence() == 1) {
            inbox.messages(STREAM, 4, THREE);
        }
    }

    @Override
    public void onGap(Gap gap) {
        heard.add("gap " + gap.first() + "-" + gap.last());
    }

    @Test
    void theRestOfABatchThatOverflowsBecomesAGap() {
        inbox.messages(STREAM, 1, THREE);
        tasks.remove().run();
        assertEquals(List.of("1=7", "gap 2-3", "4=7", "5=8", "6=9"), heard);
    }
}
