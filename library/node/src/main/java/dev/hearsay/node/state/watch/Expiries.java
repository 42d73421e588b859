package dev.hearsay.node.state.watch;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.WallTime;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The values with a time to live that watchers still see, ordered by expiry. Readers compare each value with the clock.
 * Watchers ask this set instead, so that they hear of each expiry once, however late its timer runs. On the loop.
 */
final class Expiries {
    private final LongSupplier clock;
    private final TreeSet<Entry> pending = new TreeSet<>(
            Comparator.comparingLong(Entry::expires).thenComparing(Entry::id).thenComparingLong(Entry::hash));

    /** The watchers' time, in milliseconds since 1970. It ignores small corrections backwards. */
    private long time;

    private boolean used;

    /** Begins at the clock's present time. Any thread. */
    Expiries(LongSupplier clock) {
        this.clock = clock;
        this.time = clock.getAsLong();
    }

    long time() {
        return time;
    }

    /** Reads the clock, and returns whether it has stepped back, so that expired values may hold again. */
    boolean readClock() {
        if (!used) {
            return false;
        }
        long now = clock.getAsLong();
        boolean stepped = now < time - WallTime.STEP_MILLIS;
        time = stepped ? now : Math.max(time, now);
        return stepped;
    }

    /** Adds a value that was in the table at the watchers' time, if it held then. Returns whether it was added. */
    boolean addExisting(Entry entry) {
        used |= entry.expires() != 0;
        return entry.expires() != 0 && entry.holds(time) && pending.add(entry);
    }

    /** Adds a value that has just arrived, unless it has expired on its way. */
    void addNew(Entry entry) {
        if (entry.expires() != 0) {
            time = Math.max(time, clock.getAsLong());
            addExisting(entry);
        }
    }

    void remove(Entry entry) {
        if (entry.expires() != 0) {
            pending.remove(entry);
        }
    }

    boolean isVisible(Entry entry) {
        return !entry.deleted() && (entry.expires() == 0 || pending.contains(entry));
    }

    /** Returns the milliseconds from the watchers' time to the next expiry; {@link Long#MAX_VALUE} if there is none. */
    long millisUntilNext() {
        return pending.isEmpty() ? Long.MAX_VALUE : pending.first().expires() - time;
    }

    /** Removes up to so many expired values. Each is still visible while it is reported. */
    void expire(int most, Consumer<Entry> report) {
        for (int i = 0; i < most && millisUntilNext() <= 0; i++) {
            report.accept(pending.first());
            pending.pollFirst();
        }
    }
}
