package dev.hearsay.net.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import dev.hearsay.node.callback.BatchingExecutor;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** As many threads as the applications' code needs to go on, and no more. */
class CallbackThreadsTest {
    private final CallbackThreads threads = new CallbackThreads("test", new DefaultThreadFactory("test", true));

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void tasks_from_a_loop_run_even_if_the_loop_waits_for_them() throws Exception {
        EventLoop loop = new DefaultEventLoop();
        try {
            Executor batching = threads.from(loop);
            // The first tasks start threads; the later ones find them asleep.
            for (int i = 0; i < 2 * CallbackThreads.THREADS; i++) {
                assertTrue(loop.submit(() -> CompletableFuture.supplyAsync(() -> true, batching)
                                .get(20, TimeUnit.SECONDS))
                        .get());
            }
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }

    @Test
    void news_beyond_the_wake_ups_that_a_loop_spends_at_once_arrives_without_the_watching_thread() throws Exception {
        CallbackThreads unwatched =
                new CallbackThreads("test", new DefaultThreadFactory("test", true), TimeUnit.DAYS.toNanos(1));
        // Or an idle thread would wake up to end, and find the task.
        unwatched.setKeepAliveTime(1, TimeUnit.DAYS);
        EventLoop loop = new DefaultEventLoop();
        try {
            BatchingExecutor batching = unwatched.from(loop);
            for (int i = 0; i < 2 * CallbackThreads.NEWS_WAKES; i++) {
                CountDownLatch heard = new CountDownLatch(1);
                loop.execute(() -> batching.executeForNews(heard::countDown));
                assertTrue(heard.await(20, TimeUnit.SECONDS), "news " + i);
            }
        } finally {
            unwatched.shutdownNow();
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }

    @Test
    void a_task_that_finds_a_sleeping_thread_starts_no_watching_thread() throws Exception {
        List<Thread> made = new CopyOnWriteArrayList<>();
        ThreadFactory daemons = new DefaultThreadFactory("test", true);
        CallbackThreads counted = new CallbackThreads("test", task -> {
            Thread thread = daemons.newThread(task);
            made.add(thread);
            return thread;
        });
        counted.setKeepAliveTime(1, TimeUnit.DAYS);
        try {
            for (int i = 0; i < 10; i++) {
                counted.submit(() -> {}).get(20, TimeUnit.SECONDS);
                Await.until(
                        "all sleep",
                        () -> made.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));
            }

            assertEquals(CallbackThreads.THREADS, made.size());
        } finally {
            counted.shutdownNow();
        }
    }

    @Test
    void keptThreadsOutlastTheOthersAndRunTheNextTask() throws Exception {
        threads.keepFirstThreads();
        threads.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
        CountDownLatch all = new CountDownLatch(2 * CallbackThreads.THREADS);
        for (int i = 0; i < 2 * CallbackThreads.THREADS; i++) {
            var _ = threads.submit(() -> {
                all.countDown();
                return all.await(20, TimeUnit.SECONDS);
            });
        }
        assertTrue(all.await(20, TimeUnit.SECONDS), threads::toString);

        Await.until(threads::toString, () -> threads.getPoolSize() <= CallbackThreads.THREADS);

        assertEquals(CallbackThreads.THREADS, threads.getPoolSize());
        assertTrue(threads.submit(() -> true).get(20, TimeUnit.SECONDS));
    }

    @Test
    void a_thousand_short_tasks_at_once_run_on_few_threads() throws Exception {
        CountDownLatch done = new CountDownLatch(1_000);
        for (int i = 0; i < 1_000; i++) {
            threads.execute(done::countDown);
        }

        assertTrue(done.await(20, TimeUnit.SECONDS));
        // On a machine that stands still for a while, some are added.
        assertTrue(threads.getLargestPoolSize() <= 16, threads::toString);
    }

    @Test
    void tasks_that_wait_briefly_for_a_lock_get_a_thread_each() throws Exception {
        assertFiftyRunAtOnce(() -> new CountDownLatch(1).await(10, TimeUnit.MILLISECONDS));
    }

    @Test
    void tasks_that_wait_briefly_for_a_socket_get_a_thread_each() throws Exception {
        assertFiftyRunAtOnce(() -> {
            try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                silent.setSoTimeout(10);
                return assertThrows(
                        SocketTimeoutException.class, () -> silent.receive(new DatagramPacket(new byte[1], 1)));
            }
        });
    }

    private void assertFiftyRunAtOnce(Callable<?> wait) throws Exception {
        AtomicInteger running = new AtomicInteger();
        CountDownLatch reached = new CountDownLatch(1);
        for (int i = 0; i < 20_000; i++) {
            var _ = threads.submit(() -> {
                if (running.incrementAndGet() == 50) {
                    reached.countDown();
                }
                wait.call();
                return running.decrementAndGet();
            });
        }
        assertTrue(reached.await(20, TimeUnit.SECONDS), threads::toString);
    }

    @Test
    void tasks_that_wait_for_later_ones_get_threads_which_end_when_idle() throws Exception {
        int count = 100;
        CountDownLatch all = new CountDownLatch(count);
        CountDownLatch done = new CountDownLatch(count);
        for (int i = 0; i < count; i++) {
            threads.execute(() -> {
                all.countDown();
                try {
                    all.await();
                    done.countDown();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }

        assertTrue(done.await(20, TimeUnit.SECONDS), threads::toString);
        threads.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
        Await.until(threads::toString, () -> threads.getPoolSize() == 0);
    }
}
