package dev.hearsay.sim.cluster;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.state.store.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A machine's state store in memory, which works like the file of {@code net}. Changes gather until somebody waits for them, all
 * that arrives during one save is the next batch, and a kill drops both. A save takes {@linkplain SimulatedClusters#delaySaves no time}
 * by default.
 *
 * <p>The marks are saved with a batch of changes. The stamp of the last synchronization is also saved by itself, but only now and then.
 */
final class VirtualStore implements StateStore {
    private static final long SAVE_STAMP_NANOS = 30_000_000_000L;

    /** How long changes gather while nobody waits for them, as in {@code net}. */
    private static final long GATHER_NANOS = 100_000_000;

    /** How soon after a save a store without fsync reaches the disk, as in {@code net}. */
    private static final long SYNC_NANOS = 5_000_000_000L;

    private final boolean sync;
    private final Map<EntryId, Entry> entries = new TreeMap<>();
    private Marks saved;
    private Marks latest;
    private long savedAt;

    /** Whether a kill has dropped changes since the store was last opened. */
    private boolean lostChanges;

    /** What a power loss would leave; null if that is all that is saved. */
    private @Nullable StoreCopy onDisk;

    private @Nullable VirtualProcess user;
    private @Nullable Batch gathering;
    private @Nullable Batch saving;

    private record Marks(Set<Long> writers, long synced, long dropped) {}

    private static final class Batch {
        final Map<EntryId, Optional<Entry>> changes = new TreeMap<>();
        final List<Consumer<@Nullable IOException>> waiting = new ArrayList<>();
        boolean due;
    }

    /** @param sync whether each save reaches the disk */
    VirtualStore(StoreCopy content, boolean sync) {
        this.sync = sync;
        content.entries.forEach(entry -> entries.put(entry.id(), entry));
        saved = new Marks(content.writers, content.synced, content.mark);
        latest = saved;
    }

    /** Returns the same kind of store with other content. */
    VirtualStore holding(StoreCopy content) {
        return new VirtualStore(content, sync);
    }

    VirtualStore afterPowerLoss() {
        return onDisk == null ? this : holding(onDisk);
    }

    /** Gives the store to a process that is starting. */
    VirtualStore openedBy(VirtualProcess process) {
        user = process;
        lostChanges = false;
        latest = saved;
        savedAt = process.nanos();
        onDisk = null;
        return this;
    }

    @Nullable Entry saved(EntryId id) {
        return entries.get(id);
    }

    StoreCopy copy() {
        return new StoreCopy(List.copyOf(entries.values()), saved.writers, saved.synced, saved.dropped);
    }

    @Override
    public List<Entry> takeEntries() {
        return new ArrayList<>(entries.values());
    }

    @Override
    public Set<Long> writtenBy() {
        return new LinkedHashSet<>(saved.writers);
    }

    @Override
    public long synced() {
        return saved.synced;
    }

    @Override
    public long mark() {
        return saved.dropped;
    }

    @Override
    public void mark(long height) {
        latest = new Marks(latest.writers, latest.synced, height);
    }

    @Override
    public void begin(Set<Long> unreplicatedWriters) {
        latest = new Marks(new LinkedHashSet<>(unreplicatedWriters), latest.synced, latest.dropped);
    }

    @Override
    public void admit() {}

    @Override
    public void changed(EntryId id, @Nullable Entry after) {
        nextBatch(requireNonNull(user)).changes.put(id, Optional.ofNullable(after));
    }

    boolean hasUnsavedChanges() {
        return lostChanges || hasChanges(gathering) || hasChanges(saving);
    }

    private static boolean hasChanges(@Nullable Batch batch) {
        return batch != null && !batch.changes.isEmpty();
    }

    private boolean isIdle() {
        return gathering == null && saving == null;
    }

    private Batch nextBatch(VirtualProcess process) {
        if (gathering == null) {
            gathering = new Batch();
            saveAfter(GATHER_NANOS, gathering, process);
        }
        return gathering;
    }

    private void saveAfter(long nanos, Batch batch, VirtualProcess process) {
        process.later(nanos, () -> {
            batch.due = true;
            beginSave(process);
        });
    }

    private void beginSave(VirtualProcess process) {
        if (saving == null && gathering != null && gathering.due) {
            Batch batch = gathering;
            Marks marks = latest;
            saving = batch;
            gathering = null;
            process.later(batch.changes.isEmpty() ? 0 : process.machine().saveNanos, () -> {
                // Null if close() has saved it.
                if (saving != null) {
                    saving = null;
                    save(batch, marks, process);
                    beginSave(process);
                }
            });
        }
    }

    private void save(Batch batch, Marks marks, VirtualProcess process) {
        if (!sync && onDisk == null) {
            onDisk = copy();
            process.later(SYNC_NANOS, () -> onDisk = null);
        }
        saved = marks;
        savedAt = process.nanos();
        saveStampWhenDue(process);
        batch.changes.forEach((id, after) -> entries.compute(id, (same, before) -> after.orElse(null)));
        batch.waiting.forEach(done -> done.accept(null));
    }

    @Override
    public void synced(long newer) {
        boolean first = latest.synced == saved.synced;
        latest = new Marks(latest.writers, newer, latest.dropped);
        if (first) {
            saveStampWhenDue(requireNonNull(user));
        }
    }

    private void saveStampWhenDue(VirtualProcess process) {
        long left = savedAt + SAVE_STAMP_NANOS - process.nanos();
        if (latest.synced == saved.synced) {
            return;
        } else if (left > 0) {
            process.later(left, () -> saveStampWhenDue(process));
        } else {
            saved = latest;
            savedAt = process.nanos();
        }
    }

    @Override
    public void whenKept(Consumer<@Nullable IOException> done) {
        if (user == null || isIdle()) {
            done.accept(null);
        } else {
            Batch batch = nextBatch(user);
            batch.waiting.add(done);
            saveAfter(0, batch, user);
        }
    }

    /** Takes no time, because a real {@code close()} returns only when the file is complete. A kill also ends here. */
    @Override
    public CompletableFuture<Void> close() {
        if (user != null && user.alive()) {
            if (saving != null) {
                save(saving, latest, user);
            }
            save(gathering == null ? new Batch() : gathering, latest, user);
            onDisk = null;
        } else {
            lostChanges = hasUnsavedChanges();
        }
        saving = null;
        gathering = null;
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Map<String, Long> figures() {
        return Collections.emptyMap();
    }
}
