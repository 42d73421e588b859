package dev.hearsay.gossipsub.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchesTest {
    @Test
    void aSingleResultDoesNotWait() {
        assertEquals(List.of(1), batches(1, 256));
    }

    @Test
    void aBacklogGoesInBoundedBatchesAndLeavesNothingBehind() {
        assertEquals(List.of(16, 16, 3), batches(35, 256));
        assertEquals(List.of(2, 2, 1), batches(5, Batches.MAX_BYTES / 2));
    }

    /** Queues the tasks before any of them runs, and returns the sizes of the batches. */
    private static List<Integer> batches(int tasks, int bytes) {
        List<Runnable> workers = new ArrayList<>();
        List<Integer> results = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();
        Lane lane = new Lane(workers::add);
        Batches batches = new Batches(lane, batch -> {
            int before = results.size();
            batch.run();
            sizes.add(results.size() - before);
        });
        List<Integer> numbers = IntStream.range(0, tasks).boxed().toList();
        numbers.forEach(number -> lane.offer(bytes, () -> batches.add(bytes, () -> results.add(number))));
        workers.forEach(Runnable::run);
        assertEquals(numbers, results);
        return sizes;
    }
}
