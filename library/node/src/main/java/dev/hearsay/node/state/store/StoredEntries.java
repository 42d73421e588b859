package dev.hearsay.node.state.store;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Restores the entries of a member's {@link StateStore}, and passes changes to it in an order that is safe to interrupt. On the loop. */
public final class StoredEntries {
    private final @Nullable StateStore store;
    private final StateLog log;

    /** Tombstones of registers, which the store gets after the turn's values. */
    private final List<EntryId> replacedValues = new ArrayList<>();

    /** The entries that this turn drops, by reason. */
    private final Map<String, List<Entry>> dropped = new LinkedHashMap<>();

    /** The changes since the turn's first drop. The store gets them when the dropped entries are saved. */
    private final List<Event.StateChanged> heldBack = new ArrayList<>();

    /** Saves entries that are dropped, and says where. */
    private Function<List<Entry>, String> setAside = entries -> "They are not saved";

    /** What the store has last been given. */
    private StoredOrigin origin = StoredOrigin.of(Collections.emptySet());

    /** @param store null for none */
    public StoredEntries(@Nullable StateStore store, StateLog log) {
        this.store = store;
        this.log = log;
    }

    public void setAsideWith(Function<List<Entry>, String> saver) {
        setAside = saver;
    }

    public void restore(SharedState core, long now, Outbox out) {
        if (store == null) {
            core.beginLineage(origin.lineage(), 0, 0, now);
            return;
        }
        List<Entry> kept = store.takeEntries();
        StoredOrigin file = StoredOrigin.of(store.writtenBy());
        Set<Long> writers = file.writers();
        core.restoreMark(store.mark(), store.synced());
        int refused = core.restore(kept, store.synced(), writers, now, out);
        if (refused > 0) {
            log.refusedFromStore(refused, kept.size());
        }
        store.mark(core.mark());
        core.beginLineage(file.lineage(), file.horizon(), file.downSince(), now);
        origin = new StoredOrigin(
                unreplicatedWriters(kept, writers, store.synced(), core.replica()),
                file.lineage(),
                file.horizon(),
                file.downSince());
        store.begin(origin.numbers());
    }

    /** Returns the processes of this node whose writes may exist nowhere else, the present one included. */
    private static Set<Long> unreplicatedWriters(List<Entry> kept, Set<Long> writers, long synced, long replica) {
        Set<Long> unreplicated = new LinkedHashSet<>();
        for (Entry entry : kept) {
            if (entry.time() > synced && writers.contains(entry.writer())) {
                unreplicated.add(entry.writer());
            }
        }
        unreplicated.add(replica);
        return unreplicated;
    }

    private void updateOrigin(StateStore to, SharedState core) {
        if (origin.horizon() != core.horizon()
                || origin.downSince() != core.downSince()
                || !origin.lineage().equals(core.lineage().stored())) {
            origin = new StoredOrigin(origin.writers(), core.lineage().stored(), core.horizon(), core.downSince());
            to.begin(origin.numbers());
        }
    }

    public void onSynced(long stamp, SharedState core) {
        if (store != null) {
            updateOrigin(store, core);
            store.synced(stamp);
        }
    }

    public void onSetAside(Event.StateSetAside aside) {
        dropped.computeIfAbsent(aside.reason(), reason -> new ArrayList<>()).add(aside.entry());
    }

    public void onChanged(Event.StateChanged change, SharedState core) {
        if (store == null) {
            return;
        }
        Entry after = change.after();
        Entry before = change.before();
        if (!dropped.isEmpty()) {
            heldBack.add(change);
        } else if (after != null && after.deleted() && after.id().kind() == StateKind.REGISTER) {
            replacedValues.add(after.id());
        } else if (after != null) {
            updateOrigin(store, core);
            store.changed(after.id(), after);
        } else if (before != null) {
            store.mark(core.mark());
            updateOrigin(store, core);
            store.changed(before.id(), null);
        }
    }

    public void onTurnEnd(SharedState core) {
        if (!dropped.isEmpty()) {
            dropped.forEach((reason, all) -> log.setAside(all, reason, setAside.apply(all)));
            dropped.clear();
            heldBack.forEach(change -> onChanged(change, core));
            heldBack.clear();
        }
        if (store != null && !replacedValues.isEmpty()) {
            for (EntryId id : replacedValues) {
                store.changed(id, core.entries().get(id));
            }
            replacedValues.clear();
        }
    }
}
