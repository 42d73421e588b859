package dev.hearsay.core.state.merge;

import dev.hearsay.core.membership.Downtime;
import dev.hearsay.core.membership.OwnLineage;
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
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a state file from reviving keys whose tombstones are gone.
 *
 * <p>A member that starts from a file has a {@link Downtime}. Members that meet keep the time that both have missed, so it
 * ends at the first member that has run meanwhile. After a power cut it stays open, and passes to new members along with
 * the entries. Its length says nothing.
 *
 * <p>A <i>witness</i> is a member of the same cluster that has dropped tombstones from after the downtime began. Once one
 * is heard, the earlier entries are <i>doubtful</i>: they stay readable, but go to no other member. The first complete
 * exchange with a witness shows which of them the cluster lacks. Those are set aside. The member's own writes from after
 * the file's last sync are never doubtful, because nothing shows that another member had them.
 */
public final class OldFile implements OwnLineage.State {
    private final long replica;
    private final StateTable table;
    private final HybridClock clock;
    private final LongSupplier ownHorizon;
    private final Map<EntryId, Entry> doubtful = new LinkedHashMap<>();

    /** The members that have proved to be no witness since one was last heard. */
    private final Set<String> bystanders = new TreeSet<>();

    private Downtime downtime = Downtime.NONE;
    private long synced;
    private long newest;
    private Set<Long> ownWriters = Collections.emptySet();

    /** Only a push/pull shows whether the other members come from the file's cluster. */
    private boolean hasMet;

    private long witnessHorizon;

    /** The horizon of the members whose downtime this one has taken, until it has caught up and adopted theirs. */
    private long pendingHorizon;

    /** The doubtful entries that the open exchange has not found at its witness; null if it has no witness. */
    private @Nullable Map<EntryId, Entry> lacking;

    OldFile(StateContext context, LongSupplier ownHorizon) {
        this.replica = context.replica();
        this.table = context.table();
        this.clock = context.clock();
        this.ownHorizon = ownHorizon;
    }

    /** Notes the file's last sync, the time of its newest entry, and this member's earlier processes. */
    public void onRestored(long syncedStamp, long newestStamp, Set<Long> writers) {
        synced = syncedStamp;
        newest = newestStamp;
        ownWriters = writers;
    }

    /**
     * Begins the downtime. Entries that come from no known cluster count as having been here since they were written.
     *
     * @param openSince where the downtime of an earlier process began, if it was still open; else 0
     */
    public void begin(boolean fromCluster, long openSince, long now) {
        long start = HybridClock.at(clock.wallMillis(now));
        long from = openSince > 0 ? openSince : synced > 0 && fromCluster ? synced : oldest(start);
        downtime = fromCluster ? new Downtime(from, start) : new Downtime(0, from);
    }

    private long oldest(long start) {
        long oldest = start;
        for (Entry entry : table.entries().values()) {
            oldest = Math.min(oldest, entry.time());
        }
        return oldest;
    }

    @Override
    public Downtime downtime() {
        return downtime;
    }

    @Override
    public long horizon() {
        return Math.max(ownHorizon.getAsLong(), pendingHorizon);
    }

    @Override
    public void onMet(boolean related, long horizon, Downtime theirs, long now) {
        hasMet = true;
        if (!related && isWitness(horizon)) {
            // That cluster never had these entries. It gets the file's ids, and would then pass for a witness.
            downtime = Downtime.NONE;
        }
        boolean isTheirWitness = theirs.isOpen() && horizon() > Math.max(theirs.from(), horizon);
        if (!isWitness(horizon) && !isTheirWitness && !hasDoubts()) {
            downtime = downtime.intersect(theirs);
            pendingHorizon = Math.max(pendingHorizon, horizon);
        }
        onHorizon(horizon, now);
    }

    /** Notes how far another member has dropped tombstones. Call it before that member gets any entry. */
    public void onHorizon(long horizon, long now) {
        if (isWitness(horizon)) {
            witnessHorizon = horizon;
            bystanders.clear();
            if (doubtful.isEmpty()) {
                doubt(horizon, clock.wallMillis(now));
            }
        }
    }

    /**
     * Notes the horizon of a known member. If no live member is a witness, the entries are shared again, because this
     * file may be the last copy.
     */
    public void onHorizon(String member, long horizon, Predicate<Set<String>> areAllLiveMembers, long now) {
        onHorizon(horizon, now);
        if (hasDoubts() && !isWitness(horizon)) {
            bystanders.add(member);
            if (areAllLiveMembers.test(bystanders)) {
                doubtful.clear();
            }
        }
    }

    private void doubt(long horizon, long wallMillis) {
        for (Entry entry : table.entries().values()) {
            // An entry from a clock that was ahead makes this process's own writes look older than the file.
            if (StateKind.isData(entry.id().kind())
                    && entry.writer() != replica
                    && entry.holds(wallMillis)
                    && entry.time() <= Math.min(horizon, newest())
                    && (entry.time() <= synced || !ownWriters.contains(entry.writer()))) {
                doubtful.put(entry.id(), entry);
            }
        }
        if (doubtful.isEmpty()) {
            downtime = Downtime.NONE;
        }
    }

    /** Returns the stamp up to which the entries come from a file. */
    private long newest() {
        return Math.max(newest, downtime.until() - 1);
    }

    /** Returns whether a member with that horizon can tell which entries were deleted. Of two members, at most one can. */
    public boolean isWitness(long horizon) {
        return hasMet && downtime.isOpen() && horizon > Math.max(downtime.from(), horizon());
    }

    /** Returns whether entries are in doubt. No member may then catch up with this one, as it would miss them. */
    public boolean hasDoubts() {
        return !doubtful.isEmpty() && isWitness(witnessHorizon);
    }

    boolean doubts(Entry entry) {
        return hasDoubts() && doubtful.containsKey(entry.id()) && entry.time() <= newest();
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
    List<Entry> onCaughtUp() {
        List<Entry> gone = new ArrayList<>();
        if (lacking != null) {
            lacking.values().stream()
                    .filter(entry -> doubts(entry) && table.contains(entry.hash()))
                    .forEach(gone::add);
            lacking = null;
            doubtful.clear();
            downtime = Downtime.NONE;
        }
        pendingHorizon = 0;
        return gone;
    }
}
