package dev.hearsay.node.state.confirm;

import dev.hearsay.core.state.Entry;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gathers concurrent writes with the same {@link Confirmation} into batches, and gives each batch one round. A lone write
 * starts without delay. The writes of a batch succeed or fail together. On the loop.
 */
public final class ConfirmQueue {
    /** Rounds at a time for one confirmation, so that a burst leaves room for the application's requests. A guess. */
    private static final int MAX_ROUNDS = 16;

    private static final int BATCH_BYTES = 64 << 10;

    /** A batch has the deadline of its last write, so its first write may fail this much after the timeout. */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeLoop loop;
    private final Confirmations confirmations;
    private final Map<Confirmation, Lane> lanes = new HashMap<>();
    private final BufferPool.Account unconfirmed;

    private static final class Batch {
        final List<Entry> entries = new ArrayList<>();
        final List<Confirmations.Outcome> writes = new ArrayList<>();
        final long firstAt;
        long lastAt;
        long bytes;

        Batch(long now) {
            firstAt = now;
        }
    }

    public ConfirmQueue(NodeLoop loop, Confirmations confirmations) {
        this.loop = loop;
        this.confirmations = confirmations;
        this.unconfirmed = BufferPool.whole(loop.budget(), HeapBudget.Share.CONFIRMATIONS);
    }

    /** Queues the entries of one write, which stay together. */
    public void add(Confirmation confirmation, List<Entry> entries, Confirmations.Outcome outcome) {
        if (unconfirmed.bytes() > HeapBudget.MAX_UNCONFIRMED_BYTES || unconfirmed.isOverdrawn()) {
            outcome.accept("more than " + (unconfirmed.bytes() >> 20) + " MiB of earlier writes wait for confirmation");
            return;
        }
        long bytes = entries.isEmpty() ? Entry.OVERHEAD_BYTES : 0;
        for (Entry entry : entries) {
            bytes += entry.bytes();
        }
        Batch batch = lanes.computeIfAbsent(confirmation, Lane::new).openBatch();
        batch.entries.addAll(entries);
        batch.writes.add(outcome);
        batch.bytes += bytes;
        unconfirmed.add(bytes);
    }

    private final class Lane {
        private final Confirmation confirmation;
        private final Deque<Batch> waiting = new ArrayDeque<>();
        private int running;

        Lane(Confirmation confirmation) {
            this.confirmation = confirmation;
        }

        Batch openBatch() {
            long now = loop.nanoTime();
            Batch batch = waiting.peekLast();
            if (batch == null || batch.bytes >= BATCH_BYTES || now - batch.firstAt > BATCH_NANOS) {
                batch = new Batch(now);
                waiting.add(batch);
                // The writes that are already in the loop's queue come first, and join the batch.
                loop.command(this::startRound);
            }
            batch.lastAt = now;
            return batch;
        }

        private void startRound() {
            if (running < MAX_ROUNDS && !waiting.isEmpty()) {
                Batch batch = waiting.remove();
                long deadline = batch.lastAt + confirmation.timeout().toNanos();
                running++;
                confirmations.start(
                        confirmation.quorum(), batch.entries, null, deadline, problem -> end(batch, problem));
            }
        }

        private void end(Batch batch, @Nullable String problem) {
            running--;
            unconfirmed.add(-batch.bytes);
            if (!waiting.isEmpty()) {
                loop.command(this::startRound);
            } else if (running == 0) {
                lanes.remove(confirmation);
            }
            batch.writes.forEach(write -> write.accept(problem));
        }
    }
}
