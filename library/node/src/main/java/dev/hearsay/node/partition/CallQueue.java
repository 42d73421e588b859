package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.node.callback.EventBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for the application. Those of one partition keep their order, and those of a moving partition go
 * ahead of the others: only a few move at a time, so a busy member's leave would time out if each waited behind all
 * requests. Moving partitions take turns, so the backlog of one does not hold up the others. While both kinds wait, each
 * gets half of the time, so slow releases do not starve requests. Thread-safe.
 *
 * @param <C> a call, which runs until the next {@link #poll}
 */
final class CallQueue<C> implements EventBuffer<C> {
    /** How long promoted calls may run before the others get a turn. A guess. */
    private static final long MAX_CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ToIntFunction<C> partitionOf;
    private final LongSupplier clock;
    private final Map<Integer, Queue<C>> calls = new HashMap<>();

    /** Each call adds a turn for its partition. A turn that finds no call is skipped. */
    private final Queue<Integer> turns = new ArrayDeque<>();

    /** How many calls of each moving partition may still go ahead. The first partition is next. */
    private final Map<Integer, Integer> promoted = new LinkedHashMap<>();

    private int size;
    private long creditNanos = MAX_CREDIT_NANOS;
    private long polledAt;
    private boolean runsPromoted;

    CallQueue(ToIntFunction<C> partitionOf, LongSupplier clock) {
        this.partitionOf = partitionOf;
        this.clock = clock;
        this.polledAt = clock.getAsLong();
    }

    @Override
    public synchronized int add(C call) {
        int partition = partitionOf.applyAsInt(call);
        calls.computeIfAbsent(partition, key -> new ArrayDeque<>()).add(call);
        turns.add(partition);
        size++;
        return 0;
    }

    /** Lets the waiting calls of a partition go ahead. */
    synchronized void promote(int partition) {
        Queue<C> waiting = calls.get(partition);
        if (waiting != null) {
            promoted.put(partition, waiting.size());
        }
    }

    @Override
    public synchronized @Nullable C poll() {
        long now = clock.getAsLong();
        creditNanos = Math.min(creditNanos + (runsPromoted ? polledAt - now : now - polledAt), MAX_CREDIT_NANOS);
        polledAt = now;
        runsPromoted = creditNanos > 0 && !promoted.isEmpty();
        if (runsPromoted) {
            return take(promoted.keySet().iterator().next());
        }
        for (Integer partition = turns.poll(); partition != null; partition = turns.poll()) {
            if (calls.containsKey(partition)) {
                return take(partition);
            }
        }
        return null;
    }

    private C take(int partition) {
        Queue<C> waiting = requireNonNull(calls.get(partition));
        if (waiting.size() == 1) {
            calls.remove(partition);
        }
        Integer ahead = promoted.remove(partition);
        if (ahead != null && ahead > 1) {
            promoted.put(partition, ahead - 1);
        }
        size--;
        return waiting.remove();
    }

    @Override
    public synchronized int size() {
        return size;
    }
}
