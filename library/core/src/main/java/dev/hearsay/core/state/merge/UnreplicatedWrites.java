package dev.hearsay.core.state.merge;

import dev.hearsay.core.state.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * This node's own writes that it has not seen at another member. It offers them at a join and before a leave. Each write
 * is also in the table, so the state's limits bound them.
 */
public final class UnreplicatedWrites {
    private static final Comparator<Entry> BY_TIME =
            (a, b) -> a.time() == b.time() ? Long.compare(a.hash(), b.hash()) : Long.compare(a.time(), b.time());

    /** A node that was alone may have written the whole state, so a confirmation visits only the writes that stay. */
    private NavigableSet<Entry> entries = new TreeSet<>(BY_TIME);
    /** A bit for each writer that was ever here. Most entries are other members', and need no search. */
    private long writers;
    /** The least time among the writes since the checkpoint. It need not be that of the first, as the clock may fall. */
    private long leastSinceCheckpoint;

    private @Nullable FollowedKey followed;

    /** Adds a write of this process, or of an earlier one. */
    public void add(Entry write) {
        writers |= bit(write);
        leastSinceCheckpoint = Math.min(leastSinceCheckpoint, write.time());
        entries.add(write);
        if (followed != null) {
            followed.onWrite(write);
        }
    }

    /** Follows a write and the later versions of its key, in place of the key that was followed before. */
    public FollowedKey follow(Entry write) {
        followed = new FollowedKey(write);
        return followed;
    }

    /** Notes the hashes of the entries in which this node and another member differ. */
    public void onDifference(List<Long> onlyHere, List<Long> onlyThere) {
        if (followed != null) {
            followed.onDifference(onlyHere, onlyThere);
        }
    }

    private static long bit(Entry entry) {
        return Long.rotateLeft(1, (int) (entry.writer() >>> Integer.SIZE));
    }

    /** Removes a write that another member has confirmed. */
    public void remove(Entry write) {
        entries.remove(write);
    }

    /**
     * Forgets a version that has left the table. The tombstone of an expired write takes that write's place, because
     * other members may still hold the value that the write replaced. So does the write's pinned form.
     */
    public void onRemoved(Entry version, @Nullable Entry successor) {
        boolean unreplicated = (writers & bit(version)) != 0 && entries.remove(version);
        if (unreplicated && successor != null && standsFor(successor, version)) {
            entries.add(successor);
        }
    }

    private static boolean standsFor(Entry successor, Entry version) {
        return (successor.deleted() && successor.equals(version.expiryTombstone()))
                || (version.hidesUntil() != Entry.FOREVER && successor.equals(version.pinned()));
    }

    /** Returns a view of the writes, the oldest first. */
    public NavigableSet<Entry> entries() {
        return entries;
    }

    public int size() {
        return entries.size();
    }

    /** Removes all writes except those that another member lacks. */
    public void confirmExcept(List<Entry> lacking) {
        NavigableSet<Entry> kept = new TreeSet<>(BY_TIME);
        lacking.stream().filter(entries::contains).forEach(kept::add);
        entries = kept;
    }

    /** Notes that this node sends a summary of its state. */
    public void checkpoint() {
        leastSinceCheckpoint = Long.MAX_VALUE;
    }

    /** Removes the writes from before the last checkpoint, at which another member had the same state. */
    public void confirmCheckpoint() {
        onDifference(List.of(), List.of());
        List<Entry> later = new ArrayList<>();
        for (Entry entry : entries.descendingSet()) {
            if (entry.time() < leastSinceCheckpoint) {
                break;
            }
            later.add(entry);
        }
        confirmExcept(later);
    }

    /** Returns the stamp up to which others have this node's writes, but at most {@code stamp}. */
    public long shared(long stamp) {
        return entries.isEmpty() ? stamp : Math.min(stamp, entries.first().time() - 1);
    }
}
