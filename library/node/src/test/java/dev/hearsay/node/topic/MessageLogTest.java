package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.node.runtime.Counters;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members of earlier releases relay and confirm a batch message by message. */
class MessageLogTest {
    private static final Batch THREE = Batch.of(List.of(new byte[] {1}, new byte[] {2}, new byte[] {3}));

    private final MessageLog log = new MessageLog(
            new Retention(new Counters<>("", TopicCount.class), MessageConfig.DEFAULTS, Long.MAX_VALUE, () -> 0));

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
