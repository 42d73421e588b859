package dev.hearsay.examples.claim;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Works on the shards that it holds. A release waits for the running step, and no further step follows it. */
final class Worker implements AutoCloseable {
    /** The tag by which workers know each other. */
    static final String ROLE = "role";

    static final String WORKER = "worker";

    private static final int CONCURRENCY = 8;

    private final Partitions.Builder shards;
    private final Work work;
    private final Consumer<String> print;
    private final ScheduledExecutorService thread;
    private final Map<Integer, Long> positions = new ConcurrentHashMap<>();

    /** All workers need the same count of shards. Closing the worker shuts its thread down. */
    Worker(Cluster cluster, int count, Work work, Consumer<String> print, ScheduledExecutorService thread) {
        this.shards = cluster.partitions().among(ROLE, '^' + WORKER + '$').count(count);
        this.work = work;
        this.print = print;
        this.thread = thread;
    }

    /** Begins to work, with this time between steps. Join the cluster first, or this worker starts on all shards. */
    void start(Duration pace) {
        shards.concurrency(CONCURRENCY)
                .onAcquire(this::acquire)
                .onRelease(this::release)
                // Both sides of a split do the same steps, so the one that has got further has done them all.
                .onConflict((older, newer) -> position(older) >= position(newer) ? older : newer)
                .build();
        var _ = thread.scheduleAtFixedRate(this::stepAll, pace.toNanos(), pace.toNanos(), TimeUnit.NANOSECONDS);
    }

    CompletableFuture<List<Integer>> held() {
        return CompletableFuture.supplyAsync(
                () -> positions.keySet().stream().sorted().toList(), thread);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void acquire(int shard, byte[] state) {
        long position = position(state);
        positions.put(shard, position);
        print.accept("shard " + shard + " is mine, " + position + " steps done");
    }

    private static long position(byte[] state) {
        return state.length == 0 ? 0 : ByteBuffer.wrap(state).getLong();
    }

    private byte[] release(int shard) {
        long position = requireNonNull(positions.remove(shard));
        print.accept("shard " + shard + " is another's now, " + position + " steps done");
        return ByteBuffer.allocate(Long.BYTES).putLong(position).array();
    }

    /** The map locks a shard's entry during its step. */
    private void stepAll() {
        positions.keySet().forEach(shard -> positions.computeIfPresent(shard, this::step));
    }

    /** An exception would silently end the schedule. */
    private long step(int shard, long position) {
        try {
            return work.step(shard, position);
        } catch (RuntimeException e) {
            print.accept("shard " + shard + " failed at step " + position + ": " + e);
            return position;
        }
    }
}
