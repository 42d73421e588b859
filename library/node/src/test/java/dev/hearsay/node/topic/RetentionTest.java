package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.HeapBudget;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {
    private static final Batch LARGEST = Batch.of(new byte[Topic.MAX_BYTES]);

    private final EnumCounters<TopicCount> counters = new EnumCounters<>("", TopicCount.class);

    @ParameterizedTest
    @CsvSource({"256, 4, 1", "256, 128, 15", "256, 512, 62", "256, 8192, 62", "128, 128, 31", "16, 128, 3"})
    void onlyTheDefaultBoundFollowsTheHeap(long bufferedMib, long heapMib, long kept) {
        MessageConfig config = MessageConfig.DEFAULTS.withMaxBufferedBytes(bufferedMib << 20);
        Retention retention = new Retention(counters, config, new HeapBudget(heapMib << 20), () -> 0);
        MessageLog log = logOf(100, retention);

        retention.evict(List.of(log));

        assertEquals(kept, log.next() - log.first());
    }

    @Test
    void unconfirmedMessagesStayInASmallHeapAndLeaveTheRestOfItsShareToOthers() {
        Retention retention =
                new Retention(counters, MessageConfig.DEFAULTS, new HeapBudget(144 << 20), () -> 16 * LARGEST.weight());
        MessageLog stalled = logOf(16, retention);
        stalled.countUnconfirmed(16);
        MessageLog relayed = logOf(100, retention);

        retention.evict(List.of(stalled, relayed));

        assertEquals(1, stalled.first());
        assertEquals(7, relayed.next() - relayed.first());
    }

    private static MessageLog logOf(int messages, Retention retention) {
        MessageLog log = new MessageLog(retention);
        log.restartAt(1, 0);
        for (int i = 0; i < messages; i++) {
            log.append(LARGEST, 0);
        }
        return log;
    }
}
