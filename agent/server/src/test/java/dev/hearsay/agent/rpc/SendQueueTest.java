package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What waits for a slow client, and what it hears of the rest. */
class SendQueueTest {
    private static final Duration BOUND = Duration.ofSeconds(20);

    private final AtomicLong dropped = new AtomicLong();
    private final List<String> sent = new CopyOnWriteArrayList<>();

    @Test
    void whatIsDroppedIsToldInItsPlaceAndOnce() {
        SendQueue queue = telling();
        for (int i = 0; i < SendQueue.MAX_ITEMS + 3; i++) {
            assertEquals(i < SendQueue.MAX_ITEMS, queue.offer(item(i, 0)));
        }
        queue.start();
        Await.until("all to be sent", BOUND, () -> sent.size() == SendQueue.MAX_ITEMS + 1);
        assertEquals("gap 3", sent.get(SendQueue.MAX_ITEMS));
        assertTrue(queue.offer(item(1, 0)));
        Await.until("one more", BOUND, () -> sent.size() == SendQueue.MAX_ITEMS + 2);
        assertEquals("1", sent.get(SendQueue.MAX_ITEMS + 1));
        assertEquals(3, dropped.get());
        queue.stop();
    }

    @Test
    void itemsThatAreLongFillTheQueueByTheirBytesButOneAlwaysFits() {
        SendQueue queue = telling();
        assertTrue(queue.offer(item(1, 3 * SendQueue.MAX_BYTES)), "the only one");
        assertFalse(queue.offer(item(2, 1)));
        queue.start();
        Await.until("the first", BOUND, () -> sent.equals(List.of("1", "gap 1")));
        assertTrue(queue.offer(item(3, SendQueue.MAX_BYTES)));
        Await.until("the last", BOUND, () -> sent.equals(List.of("1", "gap 1", "3")));
        queue.stop();
    }

    @Test
    void whatWasLostBeforeIsToldWithoutWaitingForMore() {
        SendQueue queue = telling();
        queue.start();
        queue.drop(7);
        Await.until("the gap", BOUND, () -> sent.equals(List.of("gap 7")));
        queue.stop();
    }

    private SendQueue telling() {
        return new SendQueue(
                "rpc-test",
                item -> sent.add(text(item)),
                dropped,
                lost -> SendQueue.Item.of(map("Text", "gap " + lost)));
    }

    private static SendQueue.Item item(int number, long bytes) {
        return new SendQueue.Item("", map("Text", number), false, bytes);
    }

    private static String text(SendQueue.Item item) {
        Map<String, @Nullable Object> body = item.body();
        return body == null ? "" : String.valueOf(body.get("Text"));
    }
}
