package dev.hearsay.node.partition;

import static dev.hearsay.node.partition.PartitionCall.Kind.LOAD;
import static dev.hearsay.node.partition.PartitionCall.Kind.RELEASE;
import static dev.hearsay.node.partition.PartitionCall.Kind.REQUEST;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.seeds.OneSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PartitionCallQueueTest implements OneSeed {
    private static final int MAX_LOADS = 2;

    private final PartitionCallQueue queue = new PartitionCallQueue(MAX_LOADS);
    private final List<PartitionCall> waiting = new ArrayList<>();

    private void add(PartitionCall.Kind kind, int... partitions) {
        for (int partition : partitions) {
            PartitionCall call = new PartitionCall(kind, partition, () -> {}, () -> {});
            waiting.add(call);
            queue.add(call);
        }
    }

    /** Runs the calls on one thread, and returns their partitions. A move takes twice as long as a request. */
    private List<Integer> runAll() {
        List<Integer> order = new ArrayList<>();
        for (PartitionCall call = queue.poll(); call != null; call = queue.poll()) {
            order.add(call.partition());
            queue.finish(call, call.kind() == REQUEST ? 1 : 2);
        }
        return order;
    }

    @Test
    void requestsRunInTheOrderOfTheirArrival() {
        add(REQUEST, 1, 1, 2, 1, 3);
        assertEquals(List.of(1, 1, 2, 1, 3), runAll());
    }

    @Test
    void loadsLeaveHalfOfTheTimeToRequests() {
        add(LOAD, 11, 12, 13);
        add(REQUEST, 1, 2, 3, 4, 5);
        assertEquals(List.of(11, 1, 2, 12, 3, 4, 13, 5), runAll());
    }

    @Test
    void moveWithAWaitingRequestGoesFirst() {
        add(LOAD, 1, 2);
        add(RELEASE, 3, 4);
        add(REQUEST, 2);
        queue.hurry(4);
        assertEquals(List.of(4, 2, 2, 3, 1), runAll());
    }

    @Test
    void leavePutsReleasesFirstAndLoadsOnlyForRequests() {
        add(LOAD, 1, 2);
        add(REQUEST, 3, 2);
        add(RELEASE, 4, 5);
        queue.beginLeave();
        assertEquals(List.of(4, 5, 3, 2, 2), runAll());
    }

    @Test
    void callsOfAPartitionRunOnceInOrderAndLoadsStayBounded() {
        Random random = new Random(seed());
        List<PartitionCall> running = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            int partition = random.nextInt(8);
            int action = random.nextInt(10);
            if (action == 0) {
                queue.hurry(partition);
            } else if (action == 1) {
                assertEquals(of(waiting, partition), queue.withdraw(partition));
                waiting.removeAll(of(waiting, partition));
            } else if (action < 5) {
                add(PartitionCall.Kind.values()[random.nextInt(3)], partition);
            } else if (action < 8 && queue.startable() > 0) {
                PartitionCall call = requireNonNull(queue.poll());
                assertSame(of(waiting, call.partition()).get(0), call);
                assertEquals(List.of(), of(running, call.partition()));
                waiting.remove(call);
                running.add(call);
            } else if (!running.isEmpty()) {
                queue.finish(running.remove(random.nextInt(running.size())), random.nextInt(200));
            }
            assertTrue(running.stream().filter(call -> call.kind() == LOAD).count() <= MAX_LOADS);
        }
        running.forEach(call -> queue.finish(call, 0));
        assertEquals(waiting.size(), runAll().size());
    }

    private static List<PartitionCall> of(List<PartitionCall> calls, int partition) {
        return calls.stream().filter(call -> call.partition() == partition).toList();
    }
}
