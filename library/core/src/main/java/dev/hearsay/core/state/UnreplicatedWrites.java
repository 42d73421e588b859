package dev.hearsay.core.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This node's own writes that it has not seen at another member. It offers them at a join and before a leave. If they were stamped while
 * its clock was ahead, they get the stamps that they would have had.
 */
final class UnreplicatedWrites {
    private static final long UNKNOWN = Long.MIN_VALUE;

    /**
     * One of them.
     *
     * @param after the stamp of what another had written in its place before; 0 if there was nothing
     * @param at when it was written; {@link #UNKNOWN} if an earlier process has
     * @param wallMillis what the clock showed then
     */
    private record Written(Entry entry, long after, long at, long wallMillis) {
        /** With the stamp that it would have had, were the clock always what it is now. */
        Written setRight(HybridClock clock, long latest) {
            long error = at == UNKNOWN ? clock.setBackMillis() : wallMillis - clock.wallMillis(at);
            long when = at == UNKNOWN ? entry.time() - HybridClock.at(error) : HybridClock.at(clock.wallMillis(at));
            for (long earlier : new long[] {after, clock.beforeJump()}) {
                when = earlier <= latest ? Math.max(when, earlier + 1) : when;
            }
            return new Written(entry.stamped(when, error), after, at, clock.wallMillis(at));
        }
    }

    /** By hash. */
    private final Map<Long, Written> entries = new LinkedHashMap<>();

    /** A bit for each writer that was ever here. Most entries are other members', and need no search. */
    private long writers;

    /** This node has written an entry in the place of another, at a time of its monotonic clock. */
    void wrote(@Nullable Entry before, Entry entry, long at, long wallMillis) {
        Written known = before == null ? null : entries.remove(before.hash());
        long after = before == null ? 0 : before.time();
        add(new Written(entry, known == null ? after : known.after, at, wallMillis));
    }

    /** An earlier process of this node has written an entry. */
    void left(Entry entry) {
        add(new Written(entry, 0, UNKNOWN, 0));
    }

    private void add(Written written) {
        writers |= bit(written.entry);
        entries.put(written.entry.hash(), written);
    }

    private boolean mayContain(Entry entry) {
        return (writers & bit(entry)) != 0;
    }

    private static long bit(Entry entry) {
        return Long.rotateLeft(1, (int) (entry.writer() >>> Integer.SIZE));
    }

    /** Something took the place of that entry, or another member has confirmed it. */
    void replaced(@Nullable Entry before) {
        if (before != null && mayContain(before)) {
            entries.remove(before.hash());
        }
    }

    /** Returns them, the oldest first. */
    List<Entry> entries() {
        return entries.values().stream().map(Written::entry).toList();
    }

    int size() {
        return entries.size();
    }

    /** Another member has all that is here but these. */
    void lacking(Collection<Long> hashes) {
        if (!entries.isEmpty()) {
            Set<Long> lacking = new HashSet<>(hashes);
            entries.keySet().removeIf(hash -> !lacking.contains(hash));
        }
    }

    /** Another member had at that stamp all that was here. */
    void equal(long stamp) {
        entries.values().removeIf(written -> written.entry.time() <= stamp);
    }

    /** Up to which stamp, that one at most, others have what this node has written. */
    long shared(long stamp) {
        long shared = stamp;
        for (Written written : entries.values()) {
            shared = Math.min(shared, written.entry.time() - 1);
        }
        return shared;
    }

    /**
     * The clock was ahead and has been set back: what was stamped ahead of the latest stamp that others take gets a right one.
     *
     * @return the entries as they are to be from now on
     */
    List<Entry> setRight(HybridClock clock, long latest) {
        List<Entry> anew = new ArrayList<>();
        for (Written wrong : List.copyOf(entries.values())) {
            if (Math.max(wrong.entry.stamp(), wrong.entry.time()) > latest) {
                Written right = wrong.setRight(clock, latest);
                entries.remove(wrong.entry.hash());
                add(right);
                anew.add(right.entry);
            }
        }
        return anew;
    }
}
