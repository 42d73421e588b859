package dev.hearsay.core.state.merge;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.PnCount;
import dev.hearsay.core.state.Quarantine;
import dev.hearsay.core.state.Quarantine.Reason;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.table.StateTable;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to an entry that this node receives or writes. It is the only way into the table.
 *
 * <p>An entry is removed for a greater version or for its expiry. A damaged one, or one that an {@link OldFile} would
 * revive, is first reported with {@link Event.StateSetAside}.
 */
public final class Merging {
    /** The result of a merge. */
    public enum Outcome {
        /** It is in the table now. */
        TAKEN,
        /** The table already had this version or a greater one. */
        KNOWN,

        /** It was deleted or expired before the horizon, or has lapsed. */
        OVER,

        /** It was refused, because there is no room or it fails a check. */
        REFUSED
    }

    /** The map in which a cluster records its backups. It has few entries, and may use the reserve of facts. */
    public static final String HISTORY = "hearsay.history";

    /** No clock shows this stamp, two million years from now. Below it, a rank cannot overflow. */
    static final long MAX_STAMP = Long.MAX_VALUE / 2;

    /**
     * By how many percent of the limits other members' data may exceed them. Members take their last room at the same
     * time, and each must then still take the others' writes. A guess, like the next two.
     */
    private static final int IN_FLIGHT_PERCENT = 10;

    /** Facts carry services, and have a reserve above that. */
    private static final int FACTS_PERCENT = 20;

    /** Hearsay's own facts have one that the application's cannot take. */
    private static final int OWN_FACTS_PERCENT = 25;

    private final StateConfig config;
    private final StateTable table;
    private final HybridClock clock;
    private final Quarantine quarantine;
    private final StoredCorrections corrections;
    private final OldFile oldFile;
    private final Counters counters;
    private long mark = 1;
    private long horizon;

    /** Up to this stamp an earlier process with this node's store may have dropped tombstones. */
    private long earlierHorizon;

    private int refusals;

    public Merging(StateContext context, Quarantine quarantine) {
        this.config = context.config();
        this.table = context.table();
        this.clock = context.clock();
        this.counters = context.counters();
        this.quarantine = quarantine;
        this.corrections = new StoredCorrections(context);
        this.oldFile = new OldFile(context, this::horizon);
    }

    public OldFile oldFile() {
        return oldFile;
    }

    /** Notes that an exchange has brought all of a member's entries, which may decide about an {@link OldFile}. */
    public void onCaughtUp(Outbox out) {
        for (Entry entry : oldFile.onCaughtUp()) {
            out.emit(
                    new Event.StateSetAside(entry, "the state file is old, and the cluster has probably deleted them"));
            out.emit(drop(entry));
        }
    }

    /** Returns a new own version with the floor, if any, that ranks it above all that this node has held under its id. */
    Entry rank(Entry version) {
        Entry held = table.find(version.id());
        Entry ranked = held == null ? version : version.superseding(held);
        return ranked.withFloor(mark + 1).withFloor(corrections.floorFor(version));
    }

    /** Returns the corrections of release 0.3 that are obsolete once this node has replaced that version. */
    public List<Entry> obsoleteCorrections(@Nullable Entry replaced) {
        Collection<Entry> all = replaced == null ? List.of() : corrections.corrections(replaced);
        return all.isEmpty()
                ? List.of()
                : all.stream().filter(each -> !each.deleted()).toList();
    }

    /** Returns the greatest {@linkplain Entry#height height} that this node has dropped, and at least 1. */
    public long mark() {
        return mark;
    }

    /** Raises the {@link #mark}, which never falls. */
    public void raiseMark(long height) {
        mark = Math.max(mark, height);
    }

    private Event.StateChanged drop(Entry ended) {
        raiseMark(ended.height());
        return table.remove(ended);
    }

    /** Returns the stamp up to which tombstones and expired entries have been dropped; 0 if none were. */
    public long horizon() {
        return horizon;
    }

    /** Advances the horizon to that stamp, and drops what was deleted or expired by then. */
    public void dropUpTo(long stamp, Outbox out) {
        horizon = Math.max(horizon, stamp);
        for (Entry first = table.firstEnding();
                first != null && first.endStamp() <= horizon;
                first = table.firstEnding()) {
            out.emit(drop(first));
        }
    }

    /** Drops the entry that has ended first. The horizon stays just before its end, which others may share. */
    public void dropFirst(Outbox out) {
        Entry first = Objects.requireNonNull(table.firstEnding());
        horizon = Math.max(horizon, first.endStamp() - 1);
        out.emit(drop(first));
    }

    /** Drops an entry that has lapsed. The horizon stays. */
    public void dropLapsed(Entry entry, Outbox out) {
        out.emit(drop(entry));
    }

    /** Resets the horizon, because it came from a wrong clock. */
    public void forgetHorizon() {
        horizon = 0;
    }

    /** Takes the horizon of an earlier process of this node, short of any restored tombstone. */
    public void resumeHorizon(long stamp) {
        horizon = Math.max(horizon, Math.min(stamp, table.firstEndStamp() - 1));
    }

    /** Notes that an earlier process of this node may have dropped tombstones up to that stamp. */
    public void restoreHorizon(long stamp) {
        earlierHorizon = stamp;
    }

    /** Returns how often this node has refused an entry. An exchange during which this grows is incomplete. */
    public int refusals() {
        return refusals;
    }

    /** Merges an entry from another node. The caller has found out whether it is {@link Entry#intact}. */
    public Outcome merge(Entry entry, boolean intact, long now, Outbox out) {
        return merge(entry, intact, true, now, out);
    }

    /**
     * Merges an entry from this node's store, even above the limits, which may have been lowered since it was stored.
     */
    public Outcome restore(Entry entry, long now, Outbox out) {
        return merge(entry, entry.intact(), false, now, out);
    }

    private Outcome merge(Entry entry, boolean intact, boolean limited, long now, Outbox out) {
        if (!intact || !valid(entry)) {
            quarantine(entry, intact ? Reason.INVALID : Reason.CORRUPT, out);
            refusals++;
            return Outcome.REFUSED;
        }
        oldFile.onVersion(entry);
        Entry known = table.find(entry.id());
        if (StoredCorrections.isDropNotice(entry) || (known != null && !corrections.supersedes(entry, known, now))) {
            return Outcome.KNOWN;
        }
        if (known == null && entry.endStamp() <= horizon) {
            return Outcome.OVER;
        }
        if (limited && full(entry, known, false)) {
            counters.count(Counter.STATE_REFUSED_FULL);
            refusals++;
            out.emit(new Event.StateFull(entry));
            return Outcome.REFUSED;
        }
        if (known == null && mayHaveBeenDeleted(entry, now)) {
            out.emit(new Event.StateReturned(entry));
        }
        clock.witness(entry.time(), now);
        put(entry, out);
        return Outcome.TAKEN;
    }

    private boolean mayHaveBeenDeleted(Entry entry, long now) {
        return entry.height() <= Math.max(horizon, earlierHorizon) && entry.holds(clock.wallMillis(now));
    }

    /** Puts an entry into the table without checking it. */
    public void put(Entry entry, Outbox out) {
        Event.StateChanged change = table.put(entry);
        corrections.onPut(entry);
        if (entry.endStamp() <= horizon) {
            drop(entry);
            change = new Event.StateChanged(change.before(), null, change.slot());
        }
        out.emit(change);
    }

    /**
     * Returns whether there is no room for the entry in place of {@code known}. Facts do not count against the data of
     * others, which was admitted before they came.
     *
     * @param own whether this node is about to write it
     */
    public boolean full(Entry entry, @Nullable Entry known, boolean own) {
        if (entry.id().kind() == StateKind.FACT) {
            boolean ofApplication = OwnFacts.Group.of(entry.id().key()) == OwnFacts.Group.APPLICATION;
            return exceeds(entry, known, ofApplication ? FACTS_PERCENT : OWN_FACTS_PERCENT, 0, 0);
        }
        // A tombstone can be a few bytes larger than the version that it deletes.
        if ((entry.deleted() && known != null) || entry.id().collection().equals(HISTORY)) {
            return exceeds(entry, known, FACTS_PERCENT, 0, 0);
        }
        return own
                ? exceeds(entry, known, 0, 0, 0)
                : exceeds(entry, known, FACTS_PERCENT, 0, 0)
                        || exceeds(entry, known, IN_FLIGHT_PERCENT, table.facts(), table.factBytes());
    }

    /** Returns whether another member's value would fit if all tombstones were dropped. */
    public boolean fitsWithoutTombstones(Entry value) {
        int ignored = table.size() - table.live() + table.facts();
        return !exceeds(value, null, IN_FLIGHT_PERCENT, ignored, table.tombstoneBytes() + table.factBytes());
    }

    private boolean exceeds(Entry entry, @Nullable Entry known, int percent, int ignoredEntries, long ignoredBytes) {
        long growth = entry.bytes() - (known == null ? 0L : known.bytes());
        long spareEntries = ignoredEntries + (long) config.maxEntries() * percent / 100;
        long spareBytes = ignoredBytes + config.maxBytes() / 100 * percent;
        return (known == null && table.size() - spareEntries >= config.maxEntries())
                || (growth > 0 && table.bytes() + growth - spareBytes > config.maxBytes());
    }

    /**
     * Verifies an entry before it is sent to another member. Returns false if it is doubtful, or was damaged in
     * memory. A damaged one is dropped.
     */
    public boolean sound(Entry entry, Outbox out) {
        if (entry.intact()) {
            return !oldFile.doubts(entry);
        }
        refusals++;
        quarantine(entry, Reason.CORRUPT, out);
        if (!entry.deleted()) {
            out.emit(new Event.StateSetAside(entry, "damaged in memory"));
        }
        out.emit(table.remove(entry));
        return false;
    }

    /** Returns the leading entries that fit into a chunk, leaving room for their {@link RegisterHeads}. */
    public List<Entry> firstChunk(Iterable<Entry> entries) {
        return new RegisterHeads(table).firstChunk(entries, Chunks.BYTES);
    }

    /** Returns the first chunk of these entries of the table, without those that are not {@link #sound}. */
    public List<Entry> soundChunk(Iterable<Entry> entries, Outbox out) {
        List<Entry> chunk = firstChunk(entries);
        chunk.removeIf(entry -> !sound(entry, out));
        return chunk;
    }

    private void quarantine(Entry entry, Reason reason, Outbox out) {
        counters.count(Counter.STATE_QUARANTINED);
        out.emit(new Event.StateQuarantined(quarantine.add(entry, reason)));
    }

    private static boolean valid(Entry entry) {
        EntryId id = entry.id();
        boolean fits = entry.stamp() > 0
                && Math.max(entry.height(), entry.time()) < MAX_STAMP
                && entry.time() >= entry.stamp()
                && (entry.deleted()
                        ? entry.value().length() == 0 && entry.expires() == 0
                        : entry.time() == entry.stamp());
        return fits
                && switch (id.kind()) {
                    case StateKind.CORRECTION -> StoredCorrections.isValidCorrection(entry);
                    case StateKind.FACT, StateKind.MAP -> id.owner() == 0;
                    case StateKind.SET -> id.owner() != 0 && entry.value().length() == 0;
                    case StateKind.COUNTER ->
                        id.owner() != 0 && (entry.deleted() || entry.value().length() == PnCount.BYTES);
                    case StateKind.REGISTER -> id.owner() != 0 && id.key().length() == 0;
                    default -> true;
                };
    }
}
