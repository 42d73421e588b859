package dev.hearsay.core.state;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Quarantine.Reason;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of an entry that this node hears of, or writes: the one way into the table.
 *
 * <p>Deletions are remembered for a while only. Whether an old entry that is new here was deleted meanwhile, or has never come here, the
 * horizon tells: up to that stamp this node has heard of everything that was not deleted, from members that had. An older entry that it has
 * not got was deleted; whoever still has it is told so.
 */
final class Merging {
    /** What became of it. */
    enum Outcome {
        /** It is in the table now. */
        TAKEN,
        /** It, or a greater one, had been there before. */
        KNOWN,
        /** It says nothing any more, and that is long ago. */
        OVER,
        /** It was deleted so long ago that nobody remembers. */
        FORGOTTEN,
        /** It is stamped ahead of the clock, and something later with a lesser stamp is in its place. */
        GAVE_WAY,
        /** It was not taken, although it might be right: there is no room, or something is wrong with it. */
        REFUSED
    }

    private final StateConfig config;
    private final StateTable table;
    private final HybridClock clock;
    private final Quarantine quarantine;
    private final FutureStamps future;
    private final Counters counters;
    private long horizon;
    private int refusals;

    Merging(StateContext context, Quarantine quarantine, FutureStamps future) {
        this.config = context.config();
        this.table = context.table();
        this.clock = context.clock();
        this.counters = context.counters();
        this.quarantine = quarantine;
        this.future = future;
    }

    /** The stamp up to which deletions have been forgotten; 0 if this node has not been in step with another yet. */
    long horizon() {
        return horizon;
    }

    /** This node knows everything up to that stamp: deletions until then can be forgotten. */
    void settleUpTo(long stamp, Outbox out) {
        if (stamp > horizon) {
            horizon = stamp;
            table.dropOver(horizon, out::emit);
        }
    }

    /** How often this node has not taken an entry that others have: then it does not know everything. */
    int refusals() {
        return refusals;
    }

    /** This node does not know everything any more. */
    void refuse() {
        horizon = 0;
        refusals++;
    }

    /** An entry from another node. */
    Outcome merge(Entry entry, long now, Outbox out) {
        if (entry.givesUp() && entry.intact()) {
            giveUp(entry, now, out);
            return Outcome.KNOWN;
        }
        Reason wrong = wrong(entry, now);
        if ((wrong == null || wrong == Reason.AHEAD) && future.givesWay(entry, now)) {
            return Outcome.GAVE_WAY;
        }
        if (wrong != null) {
            quarantine(entry, wrong, out);
            refusals++;
            return Outcome.REFUSED;
        }
        Entry known = table.find(entry.id());
        if (known != null && !entry.supersedes(known) && !future.yields(known, entry, now)) {
            return Outcome.KNOWN;
        }
        if (known == null && entry.over() <= horizon) {
            return Outcome.OVER;
        }
        if (known == null && entry.stamp() <= horizon) {
            counters.count(Counter.STATE_FORGOTTEN);
            return Outcome.FORGOTTEN;
        }
        if (full(entry, known)) {
            counters.count(Counter.STATE_REFUSED_FULL);
            refuse();
            return Outcome.REFUSED;
        }
        clock.witness(Math.max(entry.stamp(), entry.time()));
        put(entry, out);
        return Outcome.TAKEN;
    }

    /** Others have something later than that version, with a lesser stamp: it can come when this one is gone. */
    private void giveUp(Entry version, long now, Outbox out) {
        Entry known = table.find(version.id());
        if (known != null && known.stamp() == version.stamp() && future.canGoNow(known, now)) {
            out.emit(table.remove(known));
        }
    }

    /** An entry that has been checked. */
    void put(Entry entry, Outbox out) {
        Event.StateChanged change = table.put(entry);
        future.replaced(change.before(), entry);
        if (entry.over() <= horizon) {
            table.remove(entry);
            change = new Event.StateChanged(change.before(), null, change.slot());
        }
        out.emit(change);
    }

    /** Whether there is no room for the entry in the place of another. */
    boolean full(Entry entry, @Nullable Entry known) {
        return known == null
                ? table.size() >= config.maxEntries() || table.bytes() + entry.bytes() > config.maxBytes()
                : entry.bytes() > known.bytes() && table.bytes() + entry.bytes() - known.bytes() > config.maxBytes();
    }

    /** An entry that this node is about to hand to another: whether it still is what its writer made. If not, it is dropped here. */
    boolean sound(Entry entry, Outbox out) {
        if (entry.intact()) {
            return true;
        }
        Event.StateChanged dropped = table.remove(entry);
        refuse();
        quarantine(entry, Reason.CORRUPT, out);
        out.emit(dropped);
        return false;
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
                    case StateKind.FACT, StateKind.MAP -> id.owner() == 0;
                    case StateKind.SET -> id.owner() != 0 && entry.value().length() == 0;
                    case StateKind.COUNTER ->
                        id.owner() != 0 && (entry.deleted() || entry.value().length() == PnCount.BYTES);
                    case StateKind.REGISTER -> id.owner() != 0 && id.key().length() == 0;
                    default -> true;
                };
    }
}
