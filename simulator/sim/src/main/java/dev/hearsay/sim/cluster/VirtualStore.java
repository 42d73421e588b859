package dev.hearsay.sim.cluster;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.state.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A machine's state store in memory. Entries are saved at once. The stamp of the last synchronization is saved only now and
 * then, as in the file of {@code net}, so a killed process leaves an old one.
 */
final class VirtualStore implements StateStore {
    private static final long SAVE_STAMP_NANOS = 30_000_000_000L;

    private final Map<EntryId, Entry> entries = new TreeMap<>();
    private long mark;
    private Set<Long> writers;
    private long savedStamp;
    private long stamp;
    private long savedAt;
    private @Nullable VirtualProcess user;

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
        done.accept(null);
    }

    @Override
    public CompletableFuture<Void> close() {
        if (user != null && user.alive()) {
            savedStamp = stamp;
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Map<String, Long> figures() {
        return Collections.emptyMap();
    }
}
