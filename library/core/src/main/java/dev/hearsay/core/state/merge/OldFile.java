package dev.hearsay.core.state.merge;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.table.StateTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a state file from reviving keys whose tombstones are gone.
 *
 * <p>A file is old if its own cluster has dropped tombstones from after the file's last sync. Its age alone says
 * nothing. The entries of an old file are <i>doubtful</i>: they stay readable, but go to no other member. The first
 * complete exchange with a <i>witness</i>, a member that has dropped those tombstones, shows which of them the cluster
 * lacks. Those are set aside. The member's own writes from after the last sync are never doubtful, because nothing shows
 * that another member had them.
 */
public final class OldFile {
    /** If no witness has spoken for so long, the entries are shared again: this file may be the last copy. A guess. */
    private static final long WITNESS_NANOS = 30_000_000_000L;

    /** A member that has been in its cluster for so long no longer depends on its file. A guess. */
    private static final long PROBATION_NANOS = 600_000_000_000L;

    private enum Phase {
        /** Nothing shows yet whether the other members come from the file's cluster. */
        RESTORED,
        RELATED,
        /** There is no file, or nothing is left to decide. */
        SETTLED
    }

    private final StateTable table;
    private final HybridClock clock;
    private final LongSupplier ownHorizon;
    private final Map<EntryId, Entry> doubtful = new LinkedHashMap<>();
    private Phase phase = Phase.SETTLED;
    private long synced;
    private long newest;
    private Set<Long> ownWriters = Collections.emptySet();
    private long metAt;
    private long witnessAt;
    private long witnessHorizon;

    /** The doubtful entries that the open exchange has not found at its witness; null if it has no witness. */
    private @Nullable Map<EntryId, Entry> lacking;

    OldFile(StateContext context, LongSupplier ownHorizon) {
        this.table = context.table();
        this.clock = context.clock();
        this.ownHorizon = ownHorizon;
    }

    /** Notes the file's last sync, the time of its newest entry, and this member's earlier processes. */
    public void onRestored(long syncedStamp, long newestStamp, Set<Long> writers) {
        phase = Phase.RESTORED;
        synced = syncedStamp;
        newest = newestStamp;
        ownWriters = writers;
    }

    /** Notes a cluster that this node meets. An unrelated one gets the file's ids, and would then pass for a witness. */
    public void onMet(boolean related, long now) {
        if (!related) {
            phase = Phase.SETTLED;
        } else if (phase == Phase.RESTORED) {
            metAt = now;
            phase = Phase.RELATED;
        }
    }

    /** Returns the last sync of the file that this node's entries come from; 0 if nothing is left to decide. */
    public long fileSynced() {
        return phase == Phase.SETTLED ? 0 : synced;
    }

    /**
     * Takes the {@link #fileSynced} of the member through which this new node joins. The entries that it gets there are as
     * old as that file. A node that has such early entries of its own could not tell them apart, and keeps all.
     */
    public void inherit(long syncedStamp, long now) {
        if (syncedStamp > 0 && table.entries().values().stream().allMatch(entry -> entry.time() > syncedStamp)) {
            onRestored(syncedStamp, syncedStamp, Collections.emptySet());
            onMet(true, now);
        }
    }

    /** Notes how far another member has dropped tombstones. Call it before that member gets any entry. */
    public void onHorizon(long horizon, long now) {
        if (isWitness(horizon)) {
            witnessAt = now;
            witnessHorizon = horizon;
            if (doubtful.isEmpty()) {
                doubt(horizon, clock.wallMillis(now));
            }
        } else if (now - witnessAt > WITNESS_NANOS) {
            doubtful.clear();
        }
    }

    private void doubt(long horizon, long wallMillis) {
        for (Entry entry : table.entries().values()) {
            if (StateKind.isData(entry.id().kind())
                    && entry.holds(wallMillis)
                    && entry.time() <= Math.min(horizon, newest)
                    && (entry.time() <= synced || !ownWriters.contains(entry.writer()))) {
                doubtful.put(entry.id(), entry);
            }
        }
        if (doubtful.isEmpty()) {
            phase = Phase.SETTLED;
        }
    }

    /** Returns whether a member with that horizon can tell which entries were deleted. Of two members, at most one can. */
    public boolean isWitness(long horizon) {
        return phase == Phase.RELATED && horizon > Math.max(synced, ownHorizon.getAsLong());
    }

    /** Returns whether entries are in doubt. No member may then catch up with this one, as it would miss them. */
    public boolean hasDoubts() {
        return !doubtful.isEmpty() && isWitness(witnessHorizon);
    }

    boolean doubts(Entry entry) {
        return hasDoubts() && doubtful.containsKey(entry.id()) && entry.time() <= newest;
    }

    /** Notes a version from another member. One that differs from the file's shows that the key still exists. */
    void onVersion(Entry version) {
        Entry stored = doubtful.isEmpty() ? null : doubtful.get(version.id());
        if (stored != null && stored.hash() != version.hash()) {
            doubtful.remove(version.id());
        }
    }

    public void onExchangeBegun() {
        lacking = null;
    }

    /** Notes the entries that the open exchange's partner lacks. */
    public void onDifference(long horizon, List<Entry> onlyHere) {
        if (isWitness(horizon)) {
            lacking = new LinkedHashMap<>();
            for (Entry entry : onlyHere) {
                lacking.put(entry.id(), entry);
            }
        }
    }

    /** Notes a chunk of a fetch of all the partner's entries. */
    public void onChunk(long horizon, List<Entry> entries, boolean first) {
        if (first && isWitness(horizon)) {
            lacking = new LinkedHashMap<>(doubtful);
        }
        if (lacking != null) {
            for (Entry entry : entries) {
                lacking.remove(entry.id());
            }
        }
    }

    /** Ends the doubt if the exchange was with a witness, and returns the entries to set aside. */
    List<Entry> onCaughtUp(long now) {
        List<Entry> gone = new ArrayList<>();
        if (lacking != null) {
            lacking.values().stream()
                    .filter(entry -> doubts(entry) && table.contains(entry.hash()))
                    .forEach(gone::add);
        }
        if (lacking != null || (phase == Phase.RELATED && !hasDoubts() && now - metAt > PROBATION_NANOS)) {
            lacking = null;
            doubtful.clear();
            phase = Phase.SETTLED;
        }
        return gone;
    }
}
