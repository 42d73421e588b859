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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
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
 * tries again every {@value #RETRY_MILLIS} ms, and sooner if a caller waits.
 * What it retains meanwhile is the difference between the state and the
 * file, so an entry that comes and goes leaves nothing behind.
 *
 * <p>Any thread. Only {@link #open} waits for the disk.
 */
public final class StoreWriter implements StateStore {
    /** How many own writes may wait to be kept. */
    public static final int MAX_WAITING = 65_536;

    /** How long the changes of other members gather before a write. A guess, like the next. */
    static final long PACE_MILLIS = 100;

    static final long RETRY_MILLIS = 1_000;

    /** An attempt encodes all unsaved changes, so a failing writer rests this many times as long, even if a caller waits. */
    private static final int REST_FACTOR = 4;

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

    private BooleanSupplier taken = () -> false;
    private boolean wasEmpty;
    private volatile @Nullable Thread thread;
    private volatile ConditionList conditions;

    /** Whether that list is the member's. Until then nothing is raised: a fault that lasts is found again. */
    private volatile boolean reporting;

    private final CompletableFuture<Throwable> broken = new CompletableFuture<>();
    private volatile Runnable onAwaited = () -> {};
    private final SpinWait nextCaller = new SpinWait(System::nanoTime);

    /** Whether a caller has begun to wait since the last batch was taken. Only ends the spinning. */
    private volatile boolean awaited;

    /** Guards what follows. */
    private final Object lock = new Object();

    private Map<EntryId, Optional<Entry>> pending = new LinkedHashMap<>();
    private List<Waiter> waiting = new ArrayList<>();

    /** The changes that are being written, or were refused. The writing thread reads them without the lock. */
    private Map<EntryId, Optional<Entry>> unsaved = new LinkedHashMap<>();

    private boolean failing;

    /** Whether a caller waits for deletions, and whether a pending deletion has been overwritten, which voids that wait. */
    private boolean deletionAwaited;

    private boolean deletionReplaced;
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

    private boolean takesDeletions;
    private long attemptNanos;
    private boolean compacting = true;
    private boolean untidy;
    private long tidiedAt;
    private long roomCheckedAt = System.nanoTime();

    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong batches = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile long bytes;
    private volatile long missingBytes;

    StoreWriter(String name, EntryStore store, Kept kept) {
        this.name = name;
        this.conditions = new ConditionList(name, System::nanoTime);
        this.store = store;
        this.kept = kept;
        this.synced = kept.marks().synced();
        this.syncedWritten = synced;
        this.dropped = kept.marks().dropped();
        this.bytes = store.bytes();
        this.missingBytes = store.missingBytes();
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
        StoreWriter writer = new StoreWriter(file.toString(), opened.store(), opened.kept());
        writer.watched = new WatchedFile(file);
        writer.taken = opened.raw()::isTaken;
        writer.wasEmpty = wasEmpty;
        writer.start(threads);
        return writer;
    }

    /**
     * Reports what was wrong with the file when it was opened, and later faults as they occur.
     *
     * @param onBroken hears why the writer's thread has died
     */
    public void reportTo(ConditionList list, Consumer<Throwable> onBroken) {
        conditions = list;
        reporting = true;
        var unused = broken.thenAccept(onBroken);
        checkRoom();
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

    /** Returns whether the caller is the writing thread, while that may still call back. */
    public boolean isCallingBack() {
        return Thread.currentThread() == thread;
    }

    /** Updates the conditions of the file. Returns why it no longer is this member's, or null. */
    private @Nullable String checkMissing() {
        if (watched == null) {
            return null;
        }
        if (conditions.has(ConditionKind.STORE_EXPOSED) && !watched.isWorldReadable()) {
            conditions.clear(ConditionKind.STORE_EXPOSED);
        }
        if (!taken.getAsBoolean() && !watched.isMissing()) {
            conditions.clear(ConditionKind.STORE_MISSING);
            return null;
        }
        String why = "the state store " + name
                + (taken.getAsBoolean() ? " was taken over by another process" : " was deleted or replaced");
        raise(
                ConditionKind.STORE_MISSING,
                why + ", so nothing is saved",
                "export the state unless another member has it, and then restart this member");
        return why;
    }

    /** A failing store names its own amount, which includes the changes that wait. */
    private synchronized void checkRoom() {
        if (missingBytes > 0 && !conditions.has(ConditionKind.STORE_FAILING)) {
            raise(
                    ConditionKind.STORE_NEARLY_FULL,
                    "the disk of the state store " + name + " has little room for more entries",
                    "free " + StoreErrors.megabytes(missingBytes) + " on that disk, or delete entries");
        } else {
            conditions.clear(ConditionKind.STORE_NEARLY_FULL);
        }
    }

    private void raise(ConditionKind kind, String detail, String remedy) {
        if (reporting) {
            conditions.raise(kind, detail, remedy);
        }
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
            // While a write hangs, the ids that come and go must not pile up either.
            if (after == null && pending.size() > MAX_WAITING && !unsaved.containsKey(id) && !store.contains(id)) {
                pending.remove(id);
            } else if (over == null) {
                Optional<Entry> change = Optional.ofNullable(after);
                Optional<Entry> replaced = pending.put(id, change);
                deletionReplaced |= replaced != null && isDeletion(replaced) && !isDeletion(change);
                if (idle && pending.size() == 1) {
                    lock.notifyAll();
                }
            }
        }
    }

    private static boolean isDeletion(Optional<Entry> change) {
        return change.isEmpty() || StateStore.isDeletion(change.get());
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
        await(new Waiter(done, false));
    }

    @Override
    public void whenDeleted(Consumer<@Nullable IOException> done) {
        await(new Waiter(done, true));
    }

    private void await(Waiter waiter) {
        IOException why;
        synchronized (lock) {
            why = over;
            if (why == null) {
                waiting.add(waiter);
                deletionAwaited |= waiter.forDeletions;
                lock.notifyAll();
            }
        }
        if (why == null) {
            awaited = true;
            onAwaited.run();
        } else {
            waiter.done.accept(why);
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
            figures.put("store_pending", (long) pending.size() + (failing ? unsaved.size() : 0));
        }
        return figures;
    }

    private record Waiter(Consumer<@Nullable IOException> done, boolean forDeletions) {}

    /** What goes with a write of the unsaved changes. */
    private record Batch(List<Waiter> waiting, Marks marks, boolean deletionReplaced, boolean last) {}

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

    /** Ends the writer, and fails all that wait for it. */
    private void end(IOException why) {
        List<Waiter> left;
        int lost;
        synchronized (lock) {
            over = why;
            unsaved.putAll(pending);
            lost = unsaved.size();
            unsaved = new LinkedHashMap<>();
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
        left.forEach(each -> each.done.accept(why));
    }

    /** Waits for something to do. */
    private Batch take() throws InterruptedException {
        synchronized (lock) {
            long since = System.nanoTime();
            for (long left = left(since); left > 0; left = left(since)) {
                lock.wait(TimeUnit.NANOSECONDS.toMillis(left) + 1);
            }
            Batch batch = new Batch(waiting, new Marks(replicas, synced, dropped), deletionReplaced, closing);
            deletionAwaited = deletionReplaced = false;
            if (unsaved.isEmpty()) {
                unsaved = pending;
            } else {
                unsaved.putAll(pending);
            }
            pending = new LinkedHashMap<>();
            waiting = new ArrayList<>();
            awaited = false;
            return batch;
        }
    }

    /** Returns the nanoseconds until there is something to do. */
    private long left(long since) {
        long waited = System.nanoTime() - since;
        if (failing && !closing) {
            long retry = TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
            long rest = waiting.isEmpty() ? retry : Math.min(retry, REST_FACTOR * attemptNanos);
            // Whoever makes room by deleting should not wait at all.
            return takesDeletions && deletionAwaited ? 0 : rest - waited;
        }
        if (closing || compacting || !waiting.isEmpty()) {
            return 0;
        }
        long pace = TimeUnit.MILLISECONDS.toNanos(PACE_MILLIS) - waited;
        idle = pending.isEmpty() && pace <= 0;
        if (!idle) {
            return pace;
        }
        long mark = synced == syncedWritten ? FOR_EVER : MARK_NANOS - (System.nanoTime() - markedAt);
        long tidy = untidy ? TimeUnit.MILLISECONDS.toNanos(TIDY_MILLIS) - (System.nanoTime() - tidiedAt) : FOR_EVER;
        return Math.min(WATCH_NANOS - waited, Math.min(mark, tidy));
    }

    private void write(Batch batch) {
        IOException failure = null;
        IOException ofDeletions = null;
        String missing = checkMissing();
        long began = System.nanoTime();
        boolean markDue = batch.last || began - markedAt >= MARK_NANOS;
        try {
            if (failing || !unsaved.isEmpty() || (markDue && batch.marks.synced() != syncedWritten)) {
                failure = tryWrite(unsaved, batch.marks, missing);
                ofDeletions = failure == null ? null : onFailure(failure, batch.marks);
            }
        } catch (RuntimeException | Error e) {
            IOException failed = new IOException("the state store " + name + " has failed", e);
            batch.waiting.forEach(each -> each.done.accept(failed));
            throw e;
        }
        takesDeletions = ofDeletions == null;
        attemptNanos = System.nanoTime() - began;
        for (Waiter waiter : batch.waiting) {
            waiter.done.accept(waiter.forDeletions && !batch.deletionReplaced ? ofDeletions : failure);
        }
    }

    /** Writes all unsaved changes or some, and returns null or the failure. */
    private @Nullable IOException tryWrite(
            Map<EntryId, Optional<Entry>> changes, Marks marks, @Nullable String missing) {
        if (missing != null) {
            return new IOException(missing);
        }
        try {
            store.write(changes, marks);
        } catch (IOException e) {
            return e;
        } finally {
            untidy = true;
        }
        writes.addAndGet(changes.size());
        batches.incrementAndGet();
        synchronized (lock) {
            syncedWritten = marks.synced();
            markedAt = System.nanoTime();
            if (changes.size() < unsaved.size()) {
                unsaved.keySet().removeIf(changes::containsKey);
                return null;
            }
            unsaved = new LinkedHashMap<>();
            failing = false;
        }
        conditions.clear(ConditionKind.STORE_FAILING);
        return null;
    }

    /** Reports a failed write, and tries its deletions alone. Returns null if the file has them all. */
    private @Nullable IOException onFailure(IOException failure, Marks marks) {
        failures.incrementAndGet();
        lastFailure = String.valueOf(failure.getMessage());
        synchronized (lock) {
            failing = true;
            unsaved.entrySet().removeIf(change -> change.getValue().isEmpty() && !store.contains(change.getKey()));
        }
        raise(
                ConditionKind.STORE_FAILING,
                unsaved.size() + " changes wait, as the disk refuses them (" + lastFailure + ")",
                "free some space, or repair the disk. The member keeps trying");
        checkRoom();
        Map<EntryId, Optional<Entry>> deletions = new LinkedHashMap<>();
        unsaved.forEach((id, entry) -> {
            if (isDeletion(entry)) {
                deletions.put(id, entry);
            }
        });
        String missing = checkMissing();
        boolean isWorthTrying = !deletions.isEmpty() && deletions.size() < unsaved.size();
        return isWorthTrying ? tryWrite(deletions, marks, missing) : failure;
    }

    private void tidy() {
        if (taken.getAsBoolean()) {
            compacting = untidy = false;
            return;
        }
        long now = System.nanoTime();
        if (now - tidiedAt >= TimeUnit.MILLISECONDS.toNanos(TIDY_MILLIS)) {
            untidy = store.tidy();
            tidiedAt = System.nanoTime();
        }
        compacting = store.compact();
        untidy |= compacting;
        if (bytes != store.bytes() || now - roomCheckedAt >= TimeUnit.MILLISECONDS.toNanos(PACE_MILLIS)) {
            roomCheckedAt = now;
            bytes = store.bytes();
            missingBytes = store.missingBytes();
            checkRoom();
        }
    }
}
