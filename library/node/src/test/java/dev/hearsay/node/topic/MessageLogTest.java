package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.seeds.OneSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A batch can arrive, be read and be confirmed in parts. */
class MessageLogTest implements OneSeed {
    private static final Batch THREE = Batch.of(List.of(new byte[] {1}, new byte[] {2}, new byte[] {3}));

    private final MessageLog log = new MessageLog(new Retention(
            new EnumCounters<>("", TopicCount.class), MessageConfig.DEFAULTS, new HeapBudget(Long.MAX_VALUE), () -> 0));

    @Test
    void onlyTheUnknownEndOfABatchContinuesTheLog() {
        assertNull(log.continuation(1, THREE));
        log.restartAt(4, 0);
        assertNull(log.continuation(1, THREE));
        assertArrayEquals(
                new byte[] {3}, requireNonNull(log.continuation(2, THREE)).body());
        assertSame(THREE, log.continuation(4, THREE));
        assertNull(log.continuation(5, THREE));
    }

    @Test
    void eachMessageIsFoundWhileBatchesComeAndGo() {
        Random random = new Random(seed());
        long start = 1L << 40;
        List<Batch> byMessage = new ArrayList<>();
        log.restartAt(start, 0);
        for (int step = 0; step < 2_000; step++) {
            if (log.bytes() > 0 && random.nextBoolean()) {
                log.dropOldest();
            } else {
                Batch batch = Batch.of(Collections.nCopies(1 + random.nextInt(3), new byte[1]));
                log.append(batch, 0);
                byMessage.addAll(Collections.nCopies(batch.count(), batch));
            }
            for (long sequence = log.first(); sequence < log.next(); sequence++) {
                assertSame(
                        byMessage.get((int) (sequence - start)),
                        log.get(sequence).batch());
            }
        }
    }

    @Test
    void aBatchIsUnconfirmedUntilItsLastMessageIsConfirmed() {
        log.restartAt(1, 0);
        log.append(THREE, 0);
        log.append(THREE, 0);
        log.countUnconfirmed(4);
        assertTrue(log.oldestUnconfirmed());
        log.countUnconfirmed(-1);
        assertFalse(log.oldestUnconfirmed());
    }
}
