package dev.hearsay.node.state.confirm;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Onward;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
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

    /** A writer that sends this much without a pause makes a bulk load, however slow its link. */
    private static final long LOAD_BYTES = 256 << 10;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** How long exchanges leave a confirmed part of a load to the relay. A guess. */
    private static final long RELAY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final SharedState core;
    private final Confirmations confirmations;
    private final Map<Confirmation, Lane> lanes = new HashMap<>();
    private final BufferPool.Account unconfirmed;

    /** The bytes of the withheld batches since the last pause. */
    private long loadBytes;

    private long idleSince;

    private static final class Batch {
        /** Only the last version of each, so that a busy counter costs one entry. */
        final Map<EntryId, Entry> entries = new LinkedHashMap<>();

        final List<Confirmations.Outcome> writes = new ArrayList<>();

        /** The hashes that the batch has added to {@link SharedState#entrusted}. */
        final List<Long> entrusted = new ArrayList<>();

        final RunningWork.Task work;
        final long firstAt;
        long lastAt;
        long bytes;
        boolean withheld;

        Batch(RunningWork.Task work, long now) {
            this.work = work;
            firstAt = now;
        }

        void add(Entry entry) {
            // Keeps the order of the writes, in which a deletion may make room for a later value.
            Entry before = entries.remove(entry.id());
            entries.put(entry.id(), entry);
            bytes += entry.bytes() - (before == null ? 0 : before.bytes());
        }

        long heapBytes() {
            return bytes + (long) writes.size() * CallLimiter.CONFIRMED_WRITE_BYTES;
        }
    }

    public ConfirmQueue(FeatureContext context, SharedState core, Confirmations confirmations) {
        this.context = context;
        this.loop = context.loop();
        this.core = core;
        this.confirmations = confirmations;
        this.unconfirmed = BufferPool.whole(loop.budget(), HeapBudget.Share.CONFIRMATIONS);
    }

    /**
     * Queues the entries of one write, which stay together. A leave waits for them.
     *
     * @param withheld whether the core has left any of them to the confirming member
     */
    public void add(Confirmation confirmation, List<Entry> entries, boolean withheld, Confirmations.Outcome outcome) {
        if (unconfirmed.bytes() > HeapBudget.MAX_UNCONFIRMED_BYTES || unconfirmed.isOverdrawn()) {
            outcome.accept("too many earlier writes wait for confirmation");
            return;
        }
        if (lanes.isEmpty() && loop.nanoTime() - idleSince > PAUSE_NANOS) {
            loadBytes = 0;
        }
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += entry.bytes();
        }
        Batch batch = lanes.computeIfAbsent(confirmation, Lane::new).openBatch(bytes);
        long before = batch.heapBytes();
        entries.forEach(batch::add);
        batch.writes.add(outcome);
        batch.withheld |= withheld;
        for (Entry entry : entries) {
            if (withheld
                    && entry.bytes() > core.sending().room()
                    && core.entrusted().add(entry.hash())) {
                batch.entrusted.add(entry.hash());
            }
        }
        unconfirmed.add(batch.heapBytes() - before);
    }

    /** See {@link Confirmations#isCutOff}. */
    public boolean isCutOff(Confirmation confirmation) {
        return confirmations.isCutOff(confirmation.quorum());
    }

    private Onward onward(Batch batch, long now) {
        if (!batch.withheld) {
            return Onward.REPAIR;
        }
        core.sending().payCopy((int) batch.bytes);
        loadBytes += batch.bytes;
        return loadBytes > LOAD_BYTES || core.isBulk(now) ? Onward.RELAY : Onward.ANNOUNCE;
    }

    private void giveToExchanges(List<Long> hashes, boolean relayed) {
        Runnable release = () -> hashes.forEach(core.entrusted()::remove);
        if (relayed && !hashes.isEmpty()) {
            loop.schedule(release, RELAY_NANOS);
        } else {
            release.run();
        }
    }

    private final class Lane {
        private final Confirmation confirmation;
        private final Deque<Batch> waiting = new ArrayDeque<>();
        private int running;
        private long runningBytes;

        /** Grows while rounds are quick, and halves otherwise, so that a slow link holds little in front of other requests. */
        private long windowBytes = BATCH_BYTES;

        private boolean awaitsRate;
        private long progressAt = loop.nanoTime();

        Lane(Confirmation confirmation) {
            this.confirmation = confirmation;
        }

        Batch openBatch(long bytes) {
            long now = loop.nanoTime();
            Batch batch = waiting.peekLast();
            if (batch == null || batch.bytes + bytes > BATCH_BYTES || now - batch.firstAt > BATCH_NANOS) {
                batch = new Batch(context.callbacks().work().open(RunningWork.Kind.WRITE), now);
                waiting.add(batch);
                // The writes that are already in the loop's queue come first, and join the batch.
                loop.command(this::startRounds);
            }
            batch.lastAt = now;
            return batch;
        }

        private void startRounds() {
            while (!waiting.isEmpty() && !awaitsRate && running < MAX_ROUNDS && runningBytes < windowBytes) {
                Batch next = waiting.element();
                long wait = next.withheld ? core.sending().untilAffordsCopy(next.bytes, loop.nanoTime()) : 0;
                if (wait == 0) {
                    startRound();
                } else {
                    awaitsRate = true;
                    progressAt += wait;
                    loop.schedule(this::onRateAllows, wait);
                }
            }
        }

        private void onRateAllows() {
            awaitsRate = false;
            startRound();
            startRounds();
        }

        private void startRound() {
            Batch batch = waiting.remove();
            long now = loop.nanoTime();
            // By default only silence times out, and not the wait behind a burst.
            long since = confirmation.isDefault() && progressAt - batch.lastAt > 0 ? progressAt : batch.lastAt;
            running++;
            runningBytes += batch.bytes;
            Onward onward = onward(batch, now);
            confirmations.startWrites(confirmation, List.copyOf(batch.entries.values()), onward, since, problem -> {
                giveToExchanges(batch.entrusted, problem == null && onward == Onward.RELAY);
                end(batch, now, problem);
            });
        }

        private void end(Batch batch, long startedAt, @Nullable String problem) {
            long now = loop.nanoTime();
            running--;
            runningBytes -= batch.bytes;
            windowBytes = now - startedAt < Tally.PATIENCE_NANOS
                    ? Math.min(windowBytes + batch.bytes, MAX_ROUNDS * BATCH_BYTES)
                    : Math.max(windowBytes / 2, BATCH_BYTES);
            progressAt = problem == null ? now : progressAt;
            unconfirmed.add(-batch.heapBytes());
            if (!waiting.isEmpty()) {
                loop.command(this::startRounds);
            } else if (running == 0) {
                lanes.remove(confirmation);
                idleSince = now;
            }
            batch.writes.forEach(write -> write.accept(problem));
            batch.work.close();
        }
    }
}
