package dev.hearsay.core.state;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Quarantine.Reason;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to an entry that this node receives or writes. It is the only way into the table.
 *
 * <p>An entry is removed for a greater version or for its expiry, never for being old or unknown to others. An entry
 * that has to go for another reason, because it is damaged or stamped ahead of the clock, is first reported with
 * {@link Event.StateSetAside}.
 */
final class Merging {
    /** The result of a merge. */
    enum Outcome {
        /** It is in the table now. */
        TAKEN,
        /** The table already had this version or a greater one. */
        KNOWN,
        /** A {@link Correction} or a floor ranks it below the table's version, but members of an earlier release prefer it. */
        DISPUTED,
        /** It was deleted or expired before the horizon. */
        OVER,
        /** It is stamped ahead of the clock, and a later write with a lesser stamp has replaced it. */
        GAVE_WAY,
        /** It was refused, because there is no room, it fails a check, or it is postponed. */
        REFUSED
    }

    private static final String GAVE_WAY = "stamped by a clock that was ahead, and overtaken by a later write";
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final StateConfig config;
    private final StateTable table;
    private final HybridClock clock;
    private final Quarantine quarantine;
    private final FutureStamps future;
    private final VersionOrder order;
    private final Counters counters;
    private long horizon;

    /** Up to this stamp an earlier process with this node's store may have dropped tombstones. */
    private long earlierHorizon;

    private int refusals;

    Merging(StateContext context, Quarantine quarantine, FutureStamps future) {
        this.config = context.config();
        this.table = context.table();
        this.clock = context.clock();
        this.counters = context.counters();
        this.quarantine = quarantine;
        this.future = future;
        this.order = new VersionOrder(table);
    }

    /** Returns the order in which versions replace each other. */
    VersionOrder order() {
        return order;
    }

    /** Returns the stamp up to which tombstones and expired entries have been dropped; 0 if none were. */
    long horizon() {
        return horizon;
    }

    /** Advances the horizon to that stamp, and drops what was deleted or expired by then. */
    void dropUpTo(long stamp, Outbox out) {
        horizon = Math.max(horizon, stamp);
        for (Entry first = table.firstEnding(); first != null && first.over() <= horizon; first = table.firstEnding()) {
            out.emit(table.remove(first));
        }
    }

    /** Drops the entry that has ended first. The horizon stays just before its end, which others may share. */
    void dropFirst(Outbox out) {
        Entry first = Objects.requireNonNull(table.firstEnding());
        horizon = Math.max(horizon, first.over() - 1);
        out.emit(table.remove(first));
    }

    /** Replaces up to {@code most} entries that had expired by that stamp with tombstones. Returns whether that was all. */
    boolean buryExpired(long stamp, int most, Outbox out) {
        int left = most;
        for (Entry first = table.firstExpiring();
                first != null && first.over() <= stamp;
                first = table.firstExpiring()) {
            if (left-- == 0) {
                return false;
            }
            put(first.buried(), out);
        }
        return true;
    }

    /** Resets the horizon, because it came from a wrong clock. */
    void forgetHorizon() {
        horizon = 0;
    }

    /** Notes that an earlier process of this node may have dropped tombstones up to that stamp. */
    void restoreHorizon(long stamp) {
        earlierHorizon = stamp;
    }

    /** Returns how often this node has refused an entry. An exchange during which this grows is incomplete. */
    int refusals() {
        return refusals;
    }

    /** Refuses an entry for the moment. Its sender stays responsible for it, and a later comparison brings it again. */
    Outcome postpone() {
        refusals++;
        return Outcome.REFUSED;
    }

    /** Merges an entry from another node. */
    Outcome merge(Entry entry, long now, Outbox out) {
        return merge(entry, true, now, out);
    }

    /**
     * Merges an entry from this node's store, even above the limits, which may have been lowered since it was stored.
     */
    Outcome restore(Entry entry, long now, Outbox out) {
        return merge(entry, false, now, out);
    }

    private Outcome merge(Entry entry, boolean limited, long now, Outbox out) {
        if (entry.givesUp() && entry.intact()) {
            giveUp(entry, now, out);
            return Outcome.KNOWN;
        }
        // Earlier releases drop the floor when they overwrite a version, and would lose until their clocks pass it.
        order.limitFloors(future.hasEarlierRelease(now) ? HybridClock.at(clock.wallMillis(now)) : Long.MAX_VALUE);
        Reason wrong = wrong(entry, now);
        Entry known = table.find(entry.id());
        if (wrong == null || wrong == Reason.AHEAD) {
            if (known != null && order.demotes(entry, known) && !future.hasEarlierRelease(now)) {
                return Outcome.KNOWN;
            }
            if (future.givesWay(entry, now)) {
                return Outcome.GAVE_WAY;
            }
        }
        if (wrong != null) {
            quarantine(entry, wrong, out);
            refusals++;
            return Outcome.REFUSED;
        }
        if (known != null && isInferred(entry, known, now)) {
            counters.count(Counter.STATE_FORGOTTEN);
            return Outcome.KNOWN;
        }
        boolean lesser = known != null && !order.supersedes(entry, known) && !isInferred(known, entry, now);
        if (known != null && lesser && !future.yields(known, entry, now)) {
            future.onLost(known, entry, now);
            return order.demotes(entry, known) ? Outcome.DISPUTED : Outcome.KNOWN;
        }
        if (known == null && entry.over() <= horizon) {
            return Outcome.OVER;
        }
        if (limited && full(entry, known)) {
            counters.count(Counter.STATE_REFUSED_FULL);
            refusals++;
            out.emit(new Event.StateFull(entry));
            return Outcome.REFUSED;
        }
        if (known != null && lesser) {
            setAsideOvertaken(known, out);
        } else if (known == null && mayHaveBeenDeleted(entry, now)) {
            out.emit(new Event.StateReturned(entry));
        }
        clock.witness(Math.max(entry.stamp(), entry.time()));
        put(entry, out);
        return Outcome.TAKEN;
    }

    /**
     * Returns whether a member of an earlier release made the tombstone up for that version. Such members do that only
     * for old versions. A young one has met a concurrent deletion with the same stamp, which wins here as it does
     * there.
     */
    private boolean isInferred(Entry tombstone, Entry version, long now) {
        return tombstone.forgets(version)
                && HybridClock.millis(version.stamp()) < clock.wallMillis(now) - config.graceNanos() / NANOS_PER_MILLI;
    }

    private boolean mayHaveBeenDeleted(Entry entry, long now) {
        return entry.stamp() <= Math.max(horizon, earlierHorizon) && entry.holds(clock.wallMillis(now));
    }

    /** Reports a version that is dropped for one with a lesser stamp. */
    static void setAsideOvertaken(Entry entry, Outbox out) {
        setAside(entry, GAVE_WAY, out);
    }

    private static void setAside(Entry entry, String reason, Outbox out) {
        if (!entry.deleted()) {
            out.emit(new Event.StateSetAside(entry, reason));
        }
    }

    /** Drops a version that is stamped ahead, to make way for the later write with a lesser stamp that others have. */
    private void giveUp(Entry version, long now, Outbox out) {
        Entry known = table.find(version.id());
        if (known != null && known.stamp() == version.stamp() && future.canGoNow(known, now)) {
            setAsideOvertaken(known, out);
            out.emit(table.remove(known));
        }
    }

    /** Puts an entry into the table without checking it. */
    void put(Entry entry, Outbox out) {
        Event.StateChanged change = table.put(entry);
        order.onPut(entry);
        future.replaced(change.before(), entry);
        if (entry.over() <= horizon) {
            table.remove(entry);
            change = new Event.StateChanged(change.before(), null, change.slot());
        }
        out.emit(change);
    }

    /** Returns whether there is no room for the entry in place of {@code known}. */
    boolean full(Entry entry, @Nullable Entry known) {
        return known == null
                ? table.size() >= config.maxEntries() || table.bytes() + entry.bytes() > config.maxBytes()
                : entry.bytes() > known.bytes() && table.bytes() + entry.bytes() - known.bytes() > config.maxBytes();
    }

    /**
     * Verifies an entry before it is sent to another member. Drops it and returns false if it was damaged in memory.
     */
    boolean sound(Entry entry, Outbox out) {
        if (entry.intact()) {
            return true;
        }
        refusals++;
        quarantine(entry, Reason.CORRUPT, out);
        setAside(entry, "damaged in memory", out);
        out.emit(table.remove(entry));
        return false;
    }

    /** Returns the first chunk of these entries of the table, without those that are not {@link #sound}. */
    List<Entry> soundChunk(Iterable<Entry> entries, Outbox out) {
        List<Entry> chunk = Chunks.first(entries);
        chunk.removeIf(entry -> !sound(entry, out));
        return chunk;
    }

    private void quarantine(Entry entry, Reason reason, Outbox out) {
        counters.count(Counter.STATE_QUARANTINED);
        out.emit(new Event.StateQuarantined(quarantine.add(entry, reason)));
    }

    private @Nullable Reason wrong(Entry entry, long now) {
        if (!entry.intact()) {
            return Reason.CORRUPT;
        }
        if (future.isAhead(entry, now)) {
            return Reason.AHEAD;
        }
        return valid(entry) ? null : Reason.INVALID;
    }

    private static boolean valid(Entry entry) {
        EntryId id = entry.id();
        boolean fits = entry.stamp() > 0
                && entry.time() >= entry.stamp()
                && (entry.deleted()
                        ? entry.value().length() == 0 && entry.expires() == 0
                        : entry.time() == entry.stamp());
        return fits
                && switch (id.kind()) {
                    case StateKind.CORRECTION -> Correction.of(id) != null;
                    case StateKind.FACT, StateKind.MAP -> id.owner() == 0;
                    case StateKind.SET -> id.owner() != 0 && entry.value().length() == 0;
                    case StateKind.COUNTER ->
                        id.owner() != 0 && (entry.deleted() || entry.value().length() == PnCount.BYTES);
                    case StateKind.REGISTER -> id.owner() != 0 && id.key().length() == 0;
                    default -> true;
                };
    }
}
