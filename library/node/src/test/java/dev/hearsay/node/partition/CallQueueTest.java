package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private final AtomicLong clock = new AtomicLong();

    /** A call's first letter is its partition. */
    private final CallQueue<String> queue = new CallQueue<>(call -> call.charAt(0), clock::get);

    private List<String> run(int calls, long millisEach) {
        List<String> order = new ArrayList<>();
        while (order.size() < calls) {
            order.add(requireNonNull(queue.poll()));
            clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(millisEach));
        }
        return order;
    }

    @Test
    void aMovingPartitionGoesAhead() {
        List.of("a1", "b1", "c1", "a2", "c2").forEach(queue::add);
        queue.promote('c');
        assertEquals(List.of("c1", "c2", "a1", "b1", "a2"), run(5, 1));
        assertNull(queue.poll());
    }

    @Test
    void theBacklogOfOneMovingPartitionDoesNotHoldUpAnother() {
        List.of("a1", "a2", "a3", "b1", "c1").forEach(queue::add);
        queue.promote('a');
        queue.promote('c');
        assertEquals(List.of("a1", "c1", "a2", "a3", "b1"), run(5, 1));
    }

    @Test
    void slowPromotedCallsLeaveHalfOfTheTimeToOthers() {
        List.of("a1", "a2", "a3", "b1", "b2", "b3").forEach(queue::add);
        queue.promote('b');
        assertEquals(List.of("b1", "a1", "b2", "a2", "b3", "a3"), run(6, 1000));
    }

    @Test
    void eachCallRunsOnceInTheOrderOfItsPartition() {
        Random random = new Random(1);
        List<String> waiting = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            char partition = (char) ('a' + random.nextInt(5));
            if (random.nextInt(3) == 0) {
                queue.promote(partition);
            } else if (waiting.isEmpty() || random.nextBoolean()) {
                waiting.add(partition + "-" + step);
                queue.add(partition + "-" + step);
            } else {
                String call = run(1, random.nextInt(200)).get(0);
                String oldest = waiting.stream()
                        .filter(each -> each.charAt(0) == call.charAt(0))
                        .findFirst()
                        .orElseThrow();
                assertEquals(oldest, call);
                waiting.remove(call);
            }
            assertEquals(waiting.size(), queue.size());
        }
    }
}
