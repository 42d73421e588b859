package dev.hearsay.bench.spring;

import dev.hearsay.bench.Machine;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Calls a URL at a fixed rate. */
final class FixedRateLoad {
    /** A slow machine can lower it with {@code JAVA_OPTS=-Drate=50}. */
    static final int CALLS_PER_SECOND = Integer.getInteger("rate", 200);

    /** Further calls wait and catch up later. On a busy machine, more open calls starve a starting instance. */
    private static final int MAX_OPEN = 6;

    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("load", true));
    private final Semaphore open = new Semaphore(MAX_OPEN);
    private final AtomicInteger calls = new AtomicInteger();
    private final long started = System.nanoTime();
    private final Queue<Long> failures = new ConcurrentLinkedQueue<>();

    /** The failures are the {@link System#nanoTime} at which each was seen. */
    record Outcome(int calls, long perSecond, List<Long> failures) {}

    void start(String url) {
        var _ = clock.scheduleAtFixedRate(() -> call(url), 0, 1_000_000 / CALLS_PER_SECOND, TimeUnit.MICROSECONDS);
    }

    private void call(String url) {
        open.acquireUninterruptibly();
        calls.incrementAndGet();
        var _ = Deployment.get(url).whenComplete((body, failure) -> {
            if (failure != null) {
                failures.add(System.nanoTime());
            }
            open.release();
        });
    }

    /** Stops, and waits for the open calls. */
    Outcome finish() throws InterruptedException {
        clock.shutdown();
        clock.awaitTermination(1, TimeUnit.MINUTES);
        open.acquire(MAX_OPEN);
        return new Outcome(calls.get(), Math.round(calls.get() / Machine.seconds(started)), List.copyOf(failures));
    }
}
