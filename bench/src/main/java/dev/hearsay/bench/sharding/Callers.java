package dev.hearsay.bench.sharding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Repeats a call, as fast as it is answered or at a fixed rate. */
record Callers(Supplier<CompletableFuture<Call>> call) {
    static final int COUNT = 64;

    record Call(int cart, long millis, boolean failed) {}

    interface Operation {
        void run() throws IOException, InterruptedException;
    }

    /** Keeps {@link #COUNT} calls open for that long, and counts those that succeed. */
    double callsPerSecond(long millis) {
        List<CompletableFuture<Call>> calls = new ArrayList<>();
        Semaphore callers = new Semaphore(COUNT);
        long began = nowMillis();
        while (nowMillis() - began < millis) {
            callers.acquireUninterruptibly();
            calls.add(call.get().whenComplete((done, failure) -> callers.release()));
        }
        return calls.stream().filter(each -> !each.join().failed).count() * 1_000.0 / (nowMillis() - began);
    }

    List<Call> underSteadyLoad(int callsPerSecond, Operation operation) throws IOException, InterruptedException {
        Queue<CompletableFuture<Call>> calls = new ConcurrentLinkedQueue<>();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        var load = timer.scheduleAtFixedRate(
                () -> calls.add(call.get()), 0, 1_000_000 / callsPerSecond, TimeUnit.MICROSECONDS);
        operation.run();
        timer.shutdown();
        if (!timer.awaitTermination(1, TimeUnit.MINUTES) || !load.isCancelled()) {
            throw new IllegalStateException("the caller has blocked or thrown");
        }
        return calls.stream().map(CompletableFuture::join).toList();
    }

    static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
