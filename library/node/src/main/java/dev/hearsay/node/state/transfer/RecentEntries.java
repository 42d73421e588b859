package dev.hearsay.node.state.transfer;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;

/**
 * The entries of a starting member that the ready members may lack: those that it has confirmed, and those that it got soon
 * after their write, such as its own or a leaving member's. All others come from the members that it fetches from. On the loop.
 */
public final class RecentEntries {
    /** As long as a voter waits for the state of a silent holder. */
    private static final long RECENT_MILLIS = 5_000;

    /** Takes under half a second at 10 Mbit/s. With more, the member counts with its whole state. */
    private static final int MAX_BYTES = 512 << 10;

    /** A guess at the longest start of an application. */
    private static final long YOUTH_NANOS = 60_000_000_000L;

    private final long createdAt;
    private final NavigableMap<EntryId, Entry> entries = new TreeMap<>();
    private long sum;
    private long bytes;
    private boolean complete = true;

    public RecentEntries(long nanoTime) {
        createdAt = nanoTime;
    }

    /** Returns whether a member that is ready on its own may still get its seeds as a part of its start. */
    public boolean isYoung(long nanoTime) {
        return nanoTime - createdAt < YOUTH_NANOS;
    }

    /** Returns whether the list has all such entries. */
    public boolean isComplete() {
        return complete;
    }

    NavigableSet<EntryId> ids() {
        return Collections.unmodifiableNavigableSet(entries.navigableKeySet());
    }

    /** Returns the sum of the entries' hashes. */
    long sum() {
        return sum;
    }

    public void onChanged(Entry entry, long clusterMillis) {
        if (clusterMillis - HybridClock.millis(entry.time()) < RECENT_MILLIS) {
            add(entry);
        }
    }

    public void add(Entry entry) {
        if (complete) {
            Entry before = entries.put(entry.id(), entry);
            sum += entry.hash() - (before == null ? 0 : before.hash());
            bytes += entry.bytes() - (before == null ? 0 : before.bytes());
            if (bytes > MAX_BYTES) {
                end();
            }
        }
    }

    /** Gives the list up for good. */
    public void end() {
        complete = false;
        entries.clear();
    }
}
