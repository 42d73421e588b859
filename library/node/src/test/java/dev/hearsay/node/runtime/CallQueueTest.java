package dev.hearsay.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallQueueTest {
    private static final int SLICE = 3;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Runnable> afterReading = new ArrayDeque<>();
    private final List<String> log = new ArrayList<>();
    private String thread = "a";
    private long now;

    private final CallQueue calls = new CallQueue(SLICE, 0) {
        @Override
        protected void post(Runnable task) {
            tasks.add(task);
        }

        @Override
        protected void afterReading(Runnable task) {
            afterReading.add(task);
        }

        @Override
        protected void runGuarded(Runnable action) {
            action.run();
        }

        @Override
        protected long nanoTime() {
            return now;
        }

        @Override
        protected Object thread() {
            return thread;
        }
    };

    private Runnable step(String name) {
        return () -> {
            log.add(name);
            now++;
        };
    }

    private void submit(String... names) {
        Stream.of(names).map(this::step).forEach(calls::submit);
    }

    /** Runs all tasks before it reads, as Netty does. */
    private void assertRuns(String expected) {
        thread = "loop";
        while (!tasks.isEmpty()) {
            tasks.remove().run();
            if (tasks.isEmpty() && !afterReading.isEmpty()) {
                log.add("read");
                tasks.add(afterReading.remove());
            }
        }
        assertEquals(expected, String.join(" ", log));
        assertTrue(calls.isIdle());
    }

    @Test
    void loopReadsBetweenSlices() {
        submit("1", "2", "3", "4", "5", "6", "7", "8");
        assertRuns("1 2 3 4 read 5 6 7 read 8");
    }

    @Test
    void callerThatKeepsPaceWithTheLoopCannotKeepItFromReading() {
        calls.submit(() -> callAgainLater(5));
        assertRuns("5 4 3 read 2 1");
    }

    private void callAgainLater(int left) {
        step("" + left).run();
        if (left > 1) {
            tasks.add(() -> calls.submit(() -> callAgainLater(left - 1)));
        }
    }

    @Test
    void taskFollowsTheCallsOfItsOwnThreadOnly() {
        submit("flood1", "flood2");
        thread = "b";
        submit("write");
        thread = "a";
        submit("flood3", "flood4");
        thread = "b";
        calls.execute(step("reply"));
        thread = "c";
        calls.execute(step("other"));
        assertRuns("flood1 other flood2 write reply read flood3 flood4");
    }

    @Test
    void callNeverOvertakesATask() {
        submit("first");
        thread = "b";
        calls.execute(step("task"));
        submit("second");
        assertRuns("first task second read");
    }
}
