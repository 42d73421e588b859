package dev.hearsay.core.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * This node's own writes that it has not seen at another member. It offers them at a join and before a leave. If they were stamped while
 * its clock was ahead, they get the stamps that they would have had.
 */
final class UnreplicatedWrites {
    private static final long UNKNOWN = Long.MIN_VALUE;

    private static final Comparator<Entry> BY_TIME =
            Comparator.comparingLong(Entry::time).thenComparingLong(Entry::hash);

    /**
     * An unreplicated write.
     *
     * @param after the stamp of the other writer's version that it replaced; 0 if there was none, or {@link #UNKNOWN}
     * @param inherited the floor that it would have inherited with a lesser stamp
     * @param trusted the latest stamp that it replaced whose writer is not known to have doubted its clock, or 0
     * @param first the oldest own stamp that it replaced since the wall clock was last set forward; 0 if there was none
     * @param previous the latest own stamp that it replaced; 0 if there was none
     * @param at when it was written, on the monotonic clock; {@link #UNKNOWN} if an earlier process wrote it
     * @param wallMillis what the wall clock showed then
     * @param past what this node had seen then
     */
    private record Written(
            Entry entry,
            long after,
            long inherited,
            long trusted,
            long first,
            long previous,
            long at,
            long wallMillis,
            CausalPast.Snapshot past) {
        /** Returns this write with the stamp that it would have had if the clock had been right. */
        Written setRight(HybridClock clock, long latest, long accepted, long skew) {
            long error = at == UNKNOWN ? clock.setBackMillis() : wallMillis - clock.wallMillis(at);
            long when = at == UNKNOWN ? entry.time() - HybridClock.at(error) : HybridClock.at(clock.wallMillis(at));
            // Members take a wrong stamp once their clocks have come close enough to it.
            long taken = first <= latest ? Math.min(previous, latest - 1) : 0;
            long known = after == UNKNOWN && entry.replaced() <= latest ? entry.replaced() : after;
            // An unknown predecessor was at most the skew ahead, unless its clock was wrong too.
            long replaced = known == UNKNOWN ? Math.min(when + skew, latest - 1) : known;
            for (long earlier : new long[] {replaced, taken, clock.beforeJump()}) {
                when = earlier <= latest ? Math.max(when, earlier + 1) : when;
            }
            Entry right = entry.stamped(when, error).withFloor(inherited).withFloor(floor(clock, latest, accepted));
            return new Written(right, known, inherited, trusted, first, previous, at, clock.wallMillis(at), past);
        }

        /**
         * Returns the floor of a map write that others may have accepted. There it may have replaced versions that this node never saw, and
         * so cannot correct. A write that most members were refusing would beat their later ones, so it only takes
         * the place of its predecessor.
         */
        private long floor(HybridClock clock, long latest, long accepted) {
            boolean refused = entry.replaced() != Long.MAX_VALUE && at < clock.setBackAt();
            long stamp = refused ? trusted : entry.stamp();
            return entry.id().kind() == StateKind.MAP && stamp > latest && stamp <= accepted ? stamp : 0;
        }

        /** See {@link Restamped}. A version that was ahead too may itself have replaced anything. */
        long since(long latest) {
            if (after == UNKNOWN) {
                return latest;
            }
            return after > latest ? entry.stamp() : Long.MAX_VALUE;
        }
    }

    /**
     * A write with its corrected stamp.
     *
     * @param since it may have replaced a version of any origin that has a later stamp in {@code past}
     */
    record Restamped(Entry entry, CausalPast.Snapshot past, long since) {}

    private final CausalPast past;

    /** A node that was alone may have written the whole state, so a confirmation visits only the writes that stay. */
    private NavigableMap<Entry, Written> entries = new TreeMap<>(BY_TIME);

    /** A bit for each writer that was ever here. Most entries are other members', and need no search. */
    private long writers;

    UnreplicatedWrites(CausalPast past) {
        this.past = past;
    }

    /** Adds a write that replaced {@code before}, at a time of the monotonic clock. */
    void wrote(@Nullable Entry before, Entry entry, long at, HybridClock clock) {
        Written known = before == null ? null : entries.remove(before);
        long replaced = before == null ? 0 : before.time();
        long floor = before == null ? 0 : before.floor();
        long trusted = before != null && before.replaced() == Long.MAX_VALUE ? before.stamp() : 0;
        if (known == null) {
            add(new Written(entry, replaced, floor, trusted, 0, 0, at, clock.wallMillis(at), past.snapshot()));
        } else {
            long first = known.first > clock.beforeJump() ? known.first : replaced;
            add(new Written(
                    entry,
                    known.after,
                    Math.max(floor, known.inherited),
                    Math.max(trusted, known.trusted),
                    first,
                    replaced,
                    at,
                    clock.wallMillis(at),
                    past.snapshot()));
        }
    }

    /** Adds a write of an earlier process of this node. */
    void left(Entry entry) {
        long replaced = entry.replaced() == Long.MAX_VALUE ? 0 : entry.replaced();
        add(new Written(entry, UNKNOWN, 0, replaced, 0, 0, UNKNOWN, 0, past.snapshot()));
    }

    private void add(Written written) {
        writers |= bit(written.entry);
        entries.put(written.entry, written);
    }

    private boolean mayContain(Entry entry) {
        return (writers & bit(entry)) != 0;
    }

    private static long bit(Entry entry) {
        return Long.rotateLeft(1, (int) (entry.writer() >>> Integer.SIZE));
    }

    /** Removes a write that was replaced, or that another member has confirmed. */
    void replaced(@Nullable Entry before) {
        if (before != null && mayContain(before)) {
            entries.remove(before);
        }
    }

    /** Returns a view of the writes, the oldest first. */
    NavigableSet<Entry> entries() {
        return entries.navigableKeySet();
    }

    int size() {
        return entries.size();
    }

    /** Removes all writes except those that another member lacks. */
    void lacking(List<Entry> lacking) {
        NavigableMap<Entry, Written> kept = new TreeMap<>(BY_TIME);
        for (Entry entry : lacking) {
            Written written = entries.get(entry);
            if (written != null) {
                kept.put(entry, written);
            }
        }
        entries = kept;
    }

    /** Removes the writes up to a stamp at which another member had the same state. */
    void equal(long stamp) {
        List<Entry> later = new ArrayList<>();
        for (Entry entry : entries.descendingKeySet()) {
            if (entry.time() <= stamp) {
                break;
            }
            later.add(entry);
        }
        lacking(later);
    }

    /** Returns the stamp up to which others have this node's writes, but at most {@code stamp}. */
    long shared(long stamp) {
        return entries.isEmpty() ? stamp : Math.min(stamp, entries.firstKey().time() - 1);
    }

    /**
     * Restamps the writes that are stamped after {@code latest}, once a clock that was ahead has been set back.
     *
     * @param accepted see {@link OtherClocks#accepted}
     * @param skew the allowed skew, as a difference of stamps
     * @return the restamped entries
     */
    List<Restamped> setRight(HybridClock clock, long latest, long accepted, long skew) {
        List<Restamped> restamped = new ArrayList<>();
        for (Written wrong : List.copyOf(entries.values())) {
            if (Math.max(wrong.entry.stamp(), wrong.entry.time()) > latest) {
                Written right = wrong.setRight(clock, latest, accepted, skew);
                entries.remove(wrong.entry);
                add(right);
                restamped.add(new Restamped(right.entry, right.past, right.since(latest)));
            }
        }
        return restamped;
    }
}
