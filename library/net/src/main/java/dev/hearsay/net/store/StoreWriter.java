package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.callback.SpinWait;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.state.StateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * Writes a node's changes to its store, on a thread of its own. All that arrives during one write is the next batch. If
 * a caller waits, the batch is written at once. Changes from other members wait for up to {@value #PACE_MILLIS} ms, so
 * a steady stream of them costs ten writes a second.
 *
 * <p>Only the last change of each id waits, and at most {@value #MAX_WAITING} own writes. After a failure, the writer
 * tries again every {@value #RETRY_MILLIS} ms, with all that has changed by then.
 *
 * <p>Any thread. Only {@link #open} waits for the disk.
 */
public final class StoreWriter implements StateStore {
    /** How many own writes may wait to be kept. */
    public static final int MAX_WAITING = 65_536;

    /** How long the changes of other members gather before a write. A guess, like the next. */
    static final long PACE_MILLIS = 100;

    static final long RETRY_MILLIS = 1_000;

    /** How long the mark of what others have may be out of date while nothing else is written. */
    private static final long MARK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** How soon after a write the file is synced. */
    static final long TIDY_MILLIS = 5_000;

    private static final long FOR_EVER = Long.MAX_VALUE;

    /** How often an idle writer checks that its file is still there. */
    private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final Logger log = LoggerFactory.getLogger(StoreWriter.class);

    private final String name;
    private final EntryStore store;
    private volatile Kept kept;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Null for a store that is no file. Set before the thread starts, like the next. */
    private @Nullable WatchedFile watched;

    private boolean wasEmpty;
    private volatile ConditionList conditions;
    private volatile Consumer<Throwable> onBroken = broken -> {};
    private volatile Runnable onAwaited = () -> {};
    private final SpinWait nextCaller = new SpinWait(System::nanoTime);

    /** Whether a caller has begun to wait since the last batch was taken. Only ends the spinning. */
    private volatile boolean awaited;

    /** Guards what follows. */
    private final Object lock = new Object();

    private Map<EntryId, Optional<Entry>> pending = new LinkedHashMap<>();
    private List<Consumer<@Nullable IOException>> waiting = new ArrayList<>();
    /** The pending changes whose write has failed before. Their callers have been told. */
    private final Set<EntryId> refused = new HashSet<>();

    private long dropped;
    private Set<Long> replicas = Set.of();
    private long synced;
    private long syncedWritten;
    private long markedAt = System.nanoTime();
    private boolean closing;

    /** Whether the writer waits for longer than its pace. Otherwise a change need not wake it. */
    private boolean idle;

    /** Why the writer has ended; null while it runs. */
    private @Nullable IOException over;

    /** On the writing thread. */
    private String lastFailure = "the thread that writes it has ended early";

    private boolean compacting = true;
    private boolean untidy;
    private long tidiedAt;

    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong batches = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile long bytes;

    StoreWriter(String name, EntryStore store, Kept kept) {
        this.name = name;
        this.conditions = new ConditionList(name, System::nanoTime);
        this.store = store;
        this.kept = kept;
        this.synced = kept.marks().synced();
        this.syncedWritten = synced;
        this.dropped = kept.marks().dropped();
        this.bytes = store.bytes();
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
        StoreWriter writer =
                new StoreWriter(file.toString(), new DeletionReserve(opened.store(), opened.file()), opened.kept());
        writer.watched = new WatchedFile(file);
        writer.wasEmpty = wasEmpty;
        writer.start(threads);
        return writer;
    }

    /**
     * Reports what was wrong with the file when it was opened, and later faults as they occur.
     *
     * @param broken hears why the writer's thread has died
     */
    public void reportTo(ConditionList list, Consumer<Throwable> broken) {
        conditions = list;
        onBroken = broken;
        if (wasEmpty || kept.damaged() > 0) {
            list.raise(
                    ConditionKind.STORE_DAMAGED,
                    "the state store " + name + " was " + (wasEmpty ? "an empty file" : "damaged") + " at the start",
                    "check the disk, and import a backup if no other member has the entries. A restart clears this");
        }
        if (watched != null && watched.isWorldReadable()) {
            list.raise(
                    ConditionKind.STORE_EXPOSED,
                    "the mode of the state store " + name + " lets every user read it",
                    "restrict it with chmod 600");
        }
    }

    /** Sets what runs on the caller's thread whenever {@link #whenKept} has begun a wait. */
    public void onAwaited(Runnable action) {
        onAwaited = action;
    }

    /** Updates the conditions of the file, and returns whether it has lost its name. */
    private boolean checkMissing() {
        if (watched == null) {
            return false;
        }
        if (conditions.has(ConditionKind.STORE_EXPOSED) && !watched.isWorldReadable()) {
            conditions.clear(ConditionKind.STORE_EXPOSED);
        }
        boolean missing = watched.isMissing();
        if (missing) {
            conditions.raise(
                    ConditionKind.STORE_MISSING,
                    "the state store " + name + " was deleted or replaced, so nothing is saved",
                    "export the state unless another member has it, and then restart this member");
        } else {
            conditions.clear(ConditionKind.STORE_MISSING);
        }
        return missing;
    }

    /** Starts the thread. */
    void start(ThreadFactory threads) {
        Thread thread = threads.newThread(this::run);
        thread.setName("hearsay-state-" + name);
        thread.start();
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
    public void mark(long height) {
        synchronized (lock) {
            dropped = height;
        }
    }

    @Override
    public void begin(Set<Long> writers) {
        synchronized (lock) {
            replicas = writers;
        }
    }

    /** Throws {@link StoreOverrun} if too many own writes wait already. */
    @Override
    public void admit() {
        synchronized (lock) {
            if (waiting.size() >= MAX_WAITING) {
                throw new StoreOverrun(waiting.size() + " writes wait for the state store " + name
                        + ": try again later, the disk is slower than this member writes");
            }
        }
    }

    @Override
    public void changed(EntryId id, @Nullable Entry after) {
        synchronized (lock) {
            if (over == null) {
                pending.put(id, Optional.ofNullable(after));
                refused.remove(id);
                if (idle && pending.size() == 1) {
                    lock.notifyAll();
                }
            }
        }
    }

    @Override
    public void synced(long stamp) {
        synchronized (lock) {
            boolean first = synced == syncedWritten;
            synced = stamp;
            if (first && synced != syncedWritten) {
                lock.notifyAll();
            }
        }
    }

    /** Calls back on the writing thread. */
    @Override
    public void whenKept(Consumer<@Nullable IOException> done) {
        IOException why;
        synchronized (lock) {
            why = over;
            if (why == null) {
                waiting.add(done);
                lock.notifyAll();
            }
        }
        if (why == null) {
            awaited = true;
            onAwaited.run();
        } else {
            done.accept(why);
        }
    }

    /** Writes the remaining changes and ends. Completes normally even if the disk refuses them. */
    @Override
    public CompletableFuture<Void> close() {
        synchronized (lock) {
            closing = true;
            lock.notifyAll();
        }
        return ended;
    }

    @Override
    public Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("store_writes", writes.get());
        figures.put("store_batches", batches.get());
        figures.put("store_failures", failures.get());
        figures.put("store_bytes", bytes);
        figures.put("store_damaged", kept.damaged());
        synchronized (lock) {
            figures.put("store_pending", (long) pending.size());
        }
        return figures;
    }

    private record Batch(
            Map<EntryId, Optional<Entry>> changes,
            Set<EntryId> refusedBefore,
            List<Consumer<@Nullable IOException>> waiting,
            Marks marks,
            boolean last) {}

    private void run() {
        tidiedAt = System.nanoTime();
        try {
            boolean last = false;
            while (!last) {
                Batch batch = take();
                last = batch.last;
                write(batch);
                tidy();
                // A lone caller's next write often comes sooner than this thread could sleep and wake.
                if (batch.waiting.size() == 1 && !compacting) {
                    nextCaller.until(() -> awaited);
                }
            }
            end(new IOException("the state store " + name + " is closed"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end(new IOException("the thread that writes the state store " + name + " was interrupted", e));
        } catch (RuntimeException | Error e) {
            log.error("state store {}: its writer has failed, and no further change is saved", name, e);
            end(new IOException("the thread that writes the state store " + name + " has failed", e));
            onBroken.accept(e);
        } finally {
            store.close();
            ended.complete(null);
        }
    }

    /** Ends the writer, and fails all that wait for it. */
    private void end(IOException why) {
        List<Consumer<@Nullable IOException>> left;
        int lost;
        synchronized (lock) {
            over = why;
            lost = pending.size();
            left = waiting;
            waiting = new ArrayList<>();
            pending = new LinkedHashMap<>();
        }
        if (lost > 0) {
            log.error(
                    "state store {}: ends without the last {} changes, which are lost unless another member has them: {}",
                    name,
                    lost,
                    lastFailure);
        }
        left.forEach(each -> each.accept(why));
    }

    /** Waits for something to do. */
    private Batch take() throws InterruptedException {
        synchronized (lock) {
            long since = System.nanoTime();
            for (long left = left(since); left > 0; left = left(since)) {
                lock.wait(TimeUnit.NANOSECONDS.toMillis(left) + 1);
            }
            Batch batch =
                    new Batch(pending, Set.copyOf(refused), waiting, new Marks(replicas, synced, dropped), closing);
            pending = new LinkedHashMap<>();
            refused.clear();
            waiting = new ArrayList<>();
            awaited = false;
            return batch;
        }
    }

    /** Returns the nanoseconds until there is something to do. */
    private long left(long since) {
        if (closing || compacting || !waiting.isEmpty()) {
            return 0;
        }
        long waited = System.nanoTime() - since;
        long pace = TimeUnit.MILLISECONDS.toNanos(PACE_MILLIS) - waited;
        idle = pending.isEmpty() && pace <= 0;
        if (!idle) {
            return pace;
        }
        long mark = synced == syncedWritten ? FOR_EVER : MARK_NANOS - (System.nanoTime() - markedAt);
        long tidy = untidy ? TimeUnit.MILLISECONDS.toNanos(TIDY_MILLIS) - (System.nanoTime() - tidiedAt) : FOR_EVER;
        return Math.min(WATCH_NANOS - waited, Math.min(mark, tidy));
    }

    private void write(Batch batch) throws InterruptedException {
        @Nullable IOException failure = null;
        boolean missing = checkMissing();
        boolean markDue = batch.last || System.nanoTime() - markedAt >= MARK_NANOS;
        if (!batch.changes.isEmpty() || (markDue && batch.marks.synced() != syncedWritten)) {
            try {
                if (missing) {
                    throw new IOException("the state store " + name + " was deleted or replaced");
                }
                store.write(batch.changes, batch.marks);
                kept(batch);
            } catch (PartlyKept e) {
                failure = e;
                batch.changes.keySet().removeAll(e.kept());
                writes.addAndGet(e.kept().size());
                untidy = true;
            } catch (IOException e) {
                failure = e;
            } catch (RuntimeException | Error e) {
                IOException failed = new IOException("the state store " + name + " has failed", e);
                batch.waiting.forEach(each -> each.accept(failed));
                throw e;
            }
        }
        boolean newKept = failure instanceof PartlyKept && batch.refusedBefore.containsAll(batch.changes.keySet());
        IOException told = newKept ? null : failure;
        batch.waiting.forEach(each -> each.accept(told));
        if (failure != null) {
            retry(batch, failure);
        }
    }

    private void kept(Batch batch) {
        conditions.clear(ConditionKind.STORE_FAILING);
        writes.addAndGet(batch.changes.size());
        synchronized (lock) {
            syncedWritten = batch.marks.synced();
            markedAt = System.nanoTime();
        }
        batches.incrementAndGet();
        untidy = true;
        bytes = store.bytes();
    }

    private void tidy() {
        if (untidy && System.nanoTime() - tidiedAt >= TimeUnit.MILLISECONDS.toNanos(TIDY_MILLIS)) {
            untidy = store.tidy();
            tidiedAt = System.nanoTime();
        }
        compacting = store.compact();
        untidy |= compacting;
        bytes = store.bytes();
    }

    /** Queues a failed batch again, except for the entries that have changed since. */
    private void retry(Batch batch, IOException failure) throws InterruptedException {
        failures.incrementAndGet();
        lastFailure = String.valueOf(failure.getMessage());
        conditions.raise(
                ConditionKind.STORE_FAILING,
                batch.changes.size() + " changes wait, as the disk refuses them (" + lastFailure + ")",
                "free some space, or repair the disk. The member keeps trying");
        synchronized (lock) {
            Map<EntryId, Optional<Entry>> all = new LinkedHashMap<>(batch.changes);
            refused.addAll(batch.changes.keySet());
            refused.removeAll(pending.keySet());
            all.putAll(pending);
            pending = all;
        }
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
        // Compaction may be what makes room.
        untidy = true;
        do {
            tidy();
        } while (compacting && System.nanoTime() - until < 0);
        synchronized (lock) {
            for (long left = until - System.nanoTime(); left > 0 && !closing; left = until - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(lock, left);
            }
        }
    }
}
