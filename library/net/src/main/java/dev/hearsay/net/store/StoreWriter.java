package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.callback.SpinWait;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.WriteQueue.Answer;
import dev.hearsay.net.store.WriteQueue.Remains;
import dev.hearsay.net.store.WriteQueue.Step;
import dev.hearsay.net.store.WriteQueue.Waiter;
import dev.hearsay.net.store.WriteQueue.Write;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.state.store.StateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a node's changes to its store, on a thread of its own. The {@link WriteQueue} decides what to write and when, and
 * this class gives it a thread, a clock and the disk.
 *
 * <p>Any thread. Only {@link #open} waits for the disk.
 */
public final class StoreWriter implements StateStore {
    /** How many own writes may wait to be kept. */
    public static final int MAX_WAITING = 65_536;

    private static final Logger log = LoggerFactory.getLogger(StoreWriter.class);

    private final String name;
    private final EntryStore store;
    private final StoreConditions conditions;
    private final Upkeep upkeep = new Upkeep(System.nanoTime());

    /** This writer's monitor guards it and {@link #over}, and the thread sleeps there. */
    private final WriteQueue queue;

    /** Why the writer has ended; null while it runs. */
    private @Nullable IOException over;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Throwable> broken = new CompletableFuture<>();
    private volatile Kept kept;
    private volatile @Nullable Thread thread;
    private volatile Runnable onAwaited = () -> {};
    private final SpinWait nextCaller = new SpinWait();

    /** Whether a caller has begun to wait since the last batch was taken. Only ends the spinning. */
    private volatile boolean awaited;

    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong batches = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile long bytes;
    private long roomCheckedAt = System.nanoTime();

    StoreWriter(String name, EntryStore store, Kept kept, StoreConditions conditions) {
        this.name = name;
        this.store = store;
        this.kept = kept;
        this.conditions = conditions;
        this.queue = new WriteQueue(kept.marks(), store::contains, upkeep, System.nanoTime());
        this.bytes = store.bytes();
        conditions.onRoomChecked(store.missingBytes());
    }

    /**
     * Opens and reads a file, and starts its writer. A damaged file is repaired, and one of an earlier format is converted.
     *
     * @param sync whether each batch waits for the disk
     * @param threads makes the thread that writes
     * @throws HearsayException if it is in use, may not be read or written, or is a newer version's
     */
    public static StoreWriter open(Path file, boolean sync, ThreadFactory threads) {
        boolean wasEmpty = Files.isRegularFile(file) && file.toFile().length() == 0;
        StoreFiles.Opened opened = StoreFiles.open(file, sync);
        String name = file.toString();
        String damage = wasEmpty ? "an empty file" : opened.kept().damaged() > 0 ? "damaged" : "";
        StoreConditions conditions = new StoreConditions(name, new WatchedFile(file), opened.raw()::isTaken, damage);
        StoreWriter writer = new StoreWriter(name, opened.store(), opened.kept(), conditions);
        writer.start(threads);
        return writer;
    }

    /**
     * Reports what was wrong with the file when it was opened, and later faults as they occur.
     *
     * @param onBroken hears why the writer's thread has died
     */
    public void reportTo(ConditionList list, Consumer<Throwable> onBroken) {
        var _ = broken.thenAccept(onBroken);
        conditions.reportTo(list);
    }

    /** Sets what runs on the caller's thread whenever {@link #whenKept} has begun a wait. */
    public void onAwaited(Runnable action) {
        onAwaited = action;
    }

    /** Returns whether the caller is the writing thread, while that may still call back. */
    public boolean isCallingBack() {
        return Thread.currentThread() == thread;
    }

    /** Starts the thread. */
    void start(ThreadFactory threads) {
        Thread made = threads.newThread(this::run);
        made.setName("hearsay-state-" + name);
        thread = made;
        made.start();
    }

    @Override
    public List<Entry> takeEntries() {
        List<Entry> entries = kept.entries();
        kept = kept.withoutEntries();
        return entries;
    }

    @Override
    public Set<Long> writtenBy() {
        return kept.marks().replicas();
    }

    @Override
    public long synced() {
        return kept.marks().synced();
    }

    @Override
    public long mark() {
        return kept.marks().dropped();
    }

    @Override
    public synchronized void mark(long height) {
        queue.setDropped(height);
    }

    @Override
    public synchronized void begin(Set<Long> writers) {
        queue.setReplicas(writers);
    }

    /** Throws {@link StoreOverrun} if too many own writes wait already. */
    @Override
    public synchronized void admit() {
        if (queue.waiters() >= MAX_WAITING) {
            throw new StoreOverrun(queue.waiters() + " writes wait for the state store " + name
                    + ": try again later, the disk is slower than this member writes");
        }
    }

    @Override
    public synchronized void changed(EntryId id, @Nullable Entry after) {
        if (queue.change(id, after)) {
            notifyAll();
        }
    }

    @Override
    public synchronized void synced(long stamp) {
        if (queue.setSynced(stamp)) {
            notifyAll();
        }
    }

    /** Calls back on the writing thread. */
    @Override
    public void whenKept(Consumer<@Nullable IOException> done) {
        await(new Waiter(done, false));
    }

    @Override
    public void whenDeleted(Consumer<@Nullable IOException> done) {
        await(new Waiter(done, true));
    }

    private void await(Waiter waiter) {
        IOException why;
        synchronized (this) {
            why = over;
            if (why == null) {
                queue.add(waiter);
                notifyAll();
            }
        }
        if (why == null) {
            awaited = true;
            onAwaited.run();
        } else {
            waiter.done().accept(why);
        }
    }

    /** Writes the remaining changes and ends. Completes normally even if the disk refuses them. */
    @Override
    public synchronized CompletableFuture<Void> close() {
        queue.close();
        notifyAll();
        return ended;
    }

    @Override
    public synchronized Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("store_writes", writes.get());
        figures.put("store_batches", batches.get());
        figures.put("store_failures", failures.get());
        figures.put("store_bytes", bytes);
        figures.put("store_damaged", kept.damaged());
        figures.put("store_pending", (long) queue.pending() + queue.refused());
        return figures;
    }

    private void run() {
        try {
            Answer answer;
            do {
                answer = write(awaitRound());
                answer.deliver();
                tidy();
                // A lone caller's next write often comes sooner than this thread could sleep and wake.
                if (answer.batch().waiters().size() == 1 && !upkeep.isCompacting()) {
                    nextCaller.until(() -> awaited);
                }
            } while (!answer.batch().last());
            end(new IOException("the state store " + name + " is closed"));
        } catch (InterruptedException | RuntimeException | Error e) {
            log.error("state store {}: its writer has failed, and no further change is saved", name, e);
            IOException why = new IOException("the thread that writes the state store " + name + " has failed", e);
            end(why);
            broken.complete(e instanceof InterruptedException ? why : e);
        } finally {
            thread = null;
            try {
                store.close();
            } finally {
                ended.complete(null);
            }
        }
    }

    private synchronized Step awaitRound() throws InterruptedException {
        long since = System.nanoTime();
        for (long left = queue.sleepNanos(since, since); left > 0; left = queue.sleepNanos(since, System.nanoTime())) {
            wait(TimeUnit.NANOSECONDS.toMillis(left) + 1);
        }
        awaited = false;
        return queue.begin(System.nanoTime());
    }

    /** Does the writes of a round. */
    private Answer write(Step first) {
        IOException missing = conditions.checkFile();
        Step step = first;
        try {
            while (step instanceof Write write) {
                IOException failure = missing == null ? tryWrite(write) : missing;
                int refused;
                synchronized (this) {
                    step = queue.onResult(write, failure, System.nanoTime());
                    refused = queue.refused();
                }
                if (write.isWhole() && failure == null) {
                    conditions.onSaved();
                } else if (write.isWhole() && failure != null) {
                    failures.incrementAndGet();
                    conditions.onRefused(refused, failure);
                    missing = conditions.checkFile();
                }
            }
        } catch (RuntimeException | Error e) {
            IOException failed = new IOException("the state store " + name + " has failed", e);
            new Answer(first.batch(), failed, failed).deliver();
            throw e;
        }
        Answer answer = (Answer) step;
        if (answer.ofAll() != null) {
            synchronized (this) {
                queue.onFailureReported(answer.batch(), System.nanoTime());
            }
        }
        return answer;
    }

    /** Returns null or the failure. */
    private @Nullable IOException tryWrite(Write write) {
        try {
            store.write(write.changes(), write.batch().marks());
        } catch (IOException e) {
            return e;
        }
        writes.addAndGet(write.changes().size());
        batches.incrementAndGet();
        return null;
    }

    private void tidy() {
        if (conditions.isTaken()) {
            upkeep.onTaken();
            return;
        }
        long now = System.nanoTime();
        if (upkeep.mayTidy(now)) {
            upkeep.onTidied(store.tidy(), System.nanoTime());
        }
        upkeep.onCompacted(store.compact());
        if (bytes != store.bytes() || now - roomCheckedAt >= WriteQueue.PACE_NANOS) {
            roomCheckedAt = now;
            bytes = store.bytes();
            conditions.onRoomChecked(store.missingBytes());
        }
    }

    /** Ends the writer, and fails all that wait for it. */
    private void end(IOException why) {
        Remains remains;
        synchronized (this) {
            over = why;
            remains = queue.end();
        }
        if (remains.changes() > 0) {
            log.error(
                    "state store {}: ends without the last {} changes, which are lost unless another member has them: {}",
                    name,
                    remains.changes(),
                    remains.lastFailure());
        }
        remains.waiters().forEach(each -> each.done().accept(why));
    }
}
