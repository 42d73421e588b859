package dev.hearsay.core.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;

/**
 * Drops tombstones by their age, as Cassandra does after {@code gc_grace_seconds}.
 *
 * <p>A is away while B deletes a key. When A returns with the key, only B's tombstone tells the deletion from a write that B has missed. So
 * tombstones outlive the longest absence that is promised, {@code reapFailedAfter}. If A returns after the tombstone is gone, the key comes
 * back: nothing is ever deleted for being old and unknown.
 *
 * <p>An expired entry hides the versions that it replaced, so it becomes a tombstone, which frees its value.
 *
 * <p>Members that drop different tombstones would never compare equal. Each therefore adopts the horizon of a member that it has caught up
 * with: the time of the latest tombstone dropped there.
 */
final class TombstoneCollector {
    /**
     * While tombstones are few, they stay for this many promised absences: a week by default, to cover a machine that
     * is off over the holidays.
     */
    private static final int SPARE_ABSENCES = 7;

    /** Tombstones are few while they take no more than a tenth of a limit, and the state is crowded when less is free. A guess. */
    private static final int LIMIT_DIVISOR = 10;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final StateConfig config;
    private final HybridClock clock;
    private final StateTable table;
    private final Merging merging;
    private final OtherClocks clocks;

    /**
     * The age at which a tombstone is dropped from a crowded state, from one with many tombstones, and from any other.
     */
    private final long minAgeMillis;

    private final long promisedMillis;
    private final long maxAgeMillis;

    /** Since when the wall clock has been neither set nor in doubt, and its {@link HybridClock#steps} then. */
    private long steadySince;

    private int steps = -1;

    /** @param absenceNanos the longest absence after which deleted keys stay deleted */
    TombstoneCollector(StateContext context, Merging merging, OtherClocks clocks, long absenceNanos) {
        this.config = context.config();
        this.clock = context.clock();
        this.table = context.table();
        this.merging = merging;
        this.clocks = clocks;
        this.minAgeMillis = config.graceNanos() / NANOS_PER_MILLI + config.skewNanos() / NANOS_PER_MILLI;
        this.promisedMillis = minAgeMillis + absenceNanos / NANOS_PER_MILLI;
        this.maxAgeMillis = minAgeMillis + SPARE_ABSENCES * (absenceNanos / NANOS_PER_MILLI);
    }

    /** Returns what others are told of this node's horizon and clock. */
    StateFrame.Settled settled(long now) {
        return StateFrame.Settled.droppedUpTo(merging.horizon(), clock.wallMillis(now));
    }

    /** Returns the stamp up to which a node that was last in sync at {@code stamp} may have dropped tombstones. */
    long horizonAt(long stamp) {
        return before(HybridClock.millis(stamp), promisedMillis);
    }

    /** Adopts the horizon of a member that this node has caught up with. */
    void adopt(StateFrame.Settled theirs, long now, Outbox out) {
        dropUpTo(Math.min(theirs.dropped(), before(clock.wallMillis(now), minAgeMillis)), now, out);
    }

    /** Resets the horizon if the clock was set back behind it. New tombstones would otherwise be dropped at once. */
    void onClock(long now) {
        if (merging.horizon() > before(clock.wallMillis(now), minAgeMillis - config.skewNanos() / NANOS_PER_MILLI)) {
            merging.forgetHorizon();
        }
    }

    /** Drops what is old enough. Called each interval. */
    void onTick(long now, Outbox out) {
        if (steps != clock.steps() || clocks.ahead(now) != 0) {
            steps = clock.steps();
            steadySince = now;
        }
        long wallMillis = clock.wallMillis(now);
        long oldEnough = before(wallMillis, minAgeMillis);
        if (table.firstOver() > oldEnough) {
            return;
        }
        // A clock that has jumped makes everything look old, and so does a cluster that was switched off. Members get
        // time to meet first.
        boolean trusted = now - steadySince >= config.graceNanos() && clocks.agree(now);
        if (!trusted && (!crowded() || clocks.ahead(now) != 0)) {
            return;
        }
        merging.buryExpired(oldEnough, out);
        long horizon = merging.horizon();
        for (long first = table.firstOver();
                first <= before(wallMillis, keptMillis(trusted));
                first = table.firstOver()) {
            merging.dropUpTo(first, out);
        }
        reportIfEarly(horizon, now, out);
    }

    /** Returns the age at which a tombstone is dropped, given the room left and whether the clock is trusted. */
    private long keptMillis(boolean trusted) {
        if (crowded()) {
            return minAgeMillis;
        }
        boolean many = table.size() - table.live() > config.maxEntries() / LIMIT_DIVISOR
                || table.tombstoneBytes() > config.maxBytes() / LIMIT_DIVISOR;
        return !trusted ? Long.MAX_VALUE : many ? promisedMillis : maxAgeMillis;
    }

    private boolean crowded() {
        return table.size() >= config.maxEntries() - config.maxEntries() / LIMIT_DIVISOR
                || table.bytes() >= config.maxBytes() - config.maxBytes() / LIMIT_DIVISOR;
    }

    private void dropUpTo(long stamp, long now, Outbox out) {
        long horizon = merging.horizon();
        if (stamp > horizon) {
            merging.dropUpTo(stamp, out);
            reportIfEarly(horizon, now, out);
        }
    }

    private void reportIfEarly(long horizonBefore, long now, Outbox out) {
        long ageMillis = clock.wallMillis(now) - HybridClock.millis(merging.horizon());
        if (merging.horizon() > horizonBefore && ageMillis < promisedMillis - minAgeMillis) {
            out.emit(new Event.StateTombstonesCut(ageMillis));
        }
    }

    /** Returns the stamp that lies {@code millis} before a wall time; 0 if that is before 1970. */
    private static long before(long wallMillis, long millis) {
        return HybridClock.at(Math.max(0, wallMillis - millis));
    }
}
