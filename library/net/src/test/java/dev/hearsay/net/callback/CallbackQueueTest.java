package dev.hearsay.net.callback;

import static org.junit.jupiter.api.Assertions.assertSame;

import dev.hearsay.net.Await;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallbackQueueTest {
    @Test
    void one_wake_up_reaches_as_many_sleeping_threads_as_there_are_tasks() throws Exception {
        CallbackQueue queue = new CallbackQueue(Long.MAX_VALUE);
        List<FutureTask<Runnable>> takers = List.of(new FutureTask<>(queue::take), new FutureTask<>(queue::take));
        for (FutureTask<Runnable> taker : takers) {
            Thread thread = new Thread(taker);
            thread.setDaemon(true);
            thread.start();
            Await.until("it sleeps", () -> thread.getState() == Thread.State.TIMED_WAITING);
        }
        Runnable task = () -> {};
        queue.addAll(List.of(task, task));

        queue.wake();

        for (FutureTask<Runnable> taker : takers) {
            assertSame(task, taker.get(20, TimeUnit.SECONDS));
        }
    }
}
