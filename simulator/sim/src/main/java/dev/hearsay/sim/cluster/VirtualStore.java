package dev.hearsay.sim.cluster;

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
 * A machine's state store in memory. Entries are saved at once, unless {@linkplain SimulatedClusters#delaySaves saves take time}.
 * The store then works like the file of {@code net}: all that arrives during one save is the next batch, and a kill drops both.
 *
 * <p>The stamp of the last synchronization is saved only now and then, so a killed process leaves an old one.
 */
final class VirtualStore implements StateStore {
    private static final long SAVE_STAMP_NANOS = 30_000_000_000L;

    /** How long changes gather while nobody waits for them, as in {@code net}. */
    private static final long GATHER_NANOS = 100_000_000;

    private final Map<EntryId, Entry> entries = new TreeMap<>();
    private long mark;
    private Set<Long> writers;
    private long savedStamp;
    private long stamp;
    private long savedAt;
    private @Nullable VirtualProcess user;
    private @Nullable Batch gathering;
    private @Nullable Batch saving;

    private static final class Batch {
        final Map<EntryId, Optional<Entry>> changes = new TreeMap<>();
        final List<Consumer<@Nullable IOException>> waiting = new ArrayList<>();
        boolean due;
    }

    VirtualStore(StoreCopy content) {
        content.entries.forEach(entry -> entries.put(entry.id(), entry));
        writers = content.writers;
        savedStamp = content.synced;
        mark = content.mark;
    }

    /** Gives the store to a process that is starting. */
    VirtualStore openedBy(VirtualProcess process) {
        user = process;
        stamp = savedStamp;
        savedAt = process.nanos();
        return this;
    }

    @Nullable Entry saved(EntryId id) {
        return entries.get(id);
    }

    StoreCopy copy() {
        return new StoreCopy(List.copyOf(entries.values()), writers, savedStamp, mark);
    }

    @Override
    public List<Entry> takeEntries() {
        return new ArrayList<>(entries.values());
    }

    @Override
    public Set<Long> writtenBy() {
        return new LinkedHashSet<>(writers);
    }

    @Override
    public long synced() {
        return savedStamp;
    }

    @Override
    public long mark() {
        return mark;
    }

    @Override
    public void mark(long height) {
        mark = height;
    }

    @Override
    public void begin(Set<Long> unreplicatedWriters) {
        writers = new LinkedHashSet<>(unreplicatedWriters);
    }

    @Override
    public void admit() {}

    @Override
    public void changed(EntryId id, @Nullable Entry after) {
        if (user == null || (user.machine().saveNanos == 0 && isIdle())) {
            save(id, after);
        } else {
            nextBatch(user).changes.put(id, Optional.ofNullable(after));
        }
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
            saving = gathering;
            gathering = null;
            process.later(saving.changes.isEmpty() ? 0 : process.machine().saveNanos, () -> {
                save(saving);
                saving = null;
                beginSave(process);
            });
        }
    }

    private void save(@Nullable Batch batch) {
        if (batch != null) {
            batch.changes.forEach((id, after) -> save(id, after.orElse(null)));
            batch.waiting.forEach(done -> done.accept(null));
        }
    }

    private void save(EntryId id, @Nullable Entry after) {
        if (after == null) {
            entries.remove(id);
        } else {
            entries.put(id, after);
        }
    }

    @Override
    public void synced(long newer) {
        stamp = newer;
        if (user != null && user.nanos() - savedAt >= SAVE_STAMP_NANOS) {
            savedAt = user.nanos();
            savedStamp = stamp;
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
            savedStamp = stamp;
            save(saving);
            save(gathering);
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
