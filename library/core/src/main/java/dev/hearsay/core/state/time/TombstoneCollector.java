package dev.hearsay.core.state.time;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Merging;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.table.StateTable;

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
public final class TombstoneCollector {
    /**
     * While tombstones are few, they stay for this many promised absences: a week by default, to cover a machine that
     * is off over the holidays.
     */
    private static final int SPARE_ABSENCES = 7;

    /** Tombstones are few while they take no more than a tenth of a limit, and the state is crowded when less is free. A guess. */
    private static final int LIMIT_DIVISOR = 10;

    /** So many entries are buried or dropped at a time, which bounds how long that keeps the node busy. */
    private static final int BATCH = 128;

    /** The pause between batches. It lets them keep up with the fastest writers. */
    private static final long PAUSE_NANOS = 1_000_000;

    /** The timer for the next batch. The rounds of gossip count from 1. */
    private static final Timer.StateRound NEXT_BATCH = new Timer.StateRound(0);

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final StateConfig config;
    private final HybridClock clock;
    private final StateTable table;
    private final Merging merging;
    private final PoolTime time;
    private final Sweep sweep;

    /**
     * The age at which a tombstone is dropped from a crowded state, from one with many tombstones, and from any other.
     */
    private final long minAgeMillis;

    private final long promisedMillis;
    private final long maxAgeMillis;

    /** Since when the wall clock has been neither set nor in doubt, and its {@link HybridClock#steps} then. */
    private long steadySince;

    private int steps = -1;

    /** The horizon that this node has yet to reach; 0 if there is none. */
    private long target;

    /** Whether {@link #NEXT_BATCH} is scheduled. */
    private boolean behind;

    private int future;

    /** @param absenceNanos the longest absence after which deleted keys stay deleted */
    public TombstoneCollector(StateContext context, Merging merging, PoolTime time, long absenceNanos) {
        this.config = context.config();
        this.clock = context.clock();
        this.table = context.table();
        this.merging = merging;
        this.time = time;
        this.sweep = new Sweep(config);
        this.minAgeMillis = config.graceNanos() / NANOS_PER_MILLI + config.skewNanos() / NANOS_PER_MILLI;
        this.promisedMillis = minAgeMillis + absenceNanos / NANOS_PER_MILLI;
        this.maxAgeMillis = minAgeMillis + SPARE_ABSENCES * (absenceNanos / NANOS_PER_MILLI);
    }

    /** Returns what others are told of this node's horizon and clock. */
    public StateFrame.Settled settled(long now) {
        return StateFrame.Settled.droppedUpTo(merging.horizon(), time.machineMillis(now));
    }

    /** Returns the stamp up to which a node that was last in sync at {@code stamp} may have dropped tombstones. */
    public long horizonAt(long stamp) {
        return before(HybridClock.millis(stamp), promisedMillis);
    }

    /** Adopts the horizon of a member that this node has caught up with, unless that member's clock is off. */
    public void adopt(StateFrame.Settled theirs, long now, Outbox out) {
        if (Math.abs(theirs.wallMillis() - clock.wallMillis(now)) > clock.skewMillis()) {
            return;
        }
        long horizon = merging.horizon();
        target = Math.max(target, theirs.dropped());
        approach(BATCH, now, out);
        reportIfEarly(horizon, now, out);
    }

    /** Resets the horizon if the clock was set back behind it. New tombstones would otherwise be dropped at once. */
    public void onClock(long now) {
        if (merging.horizon() > before(clock.wallMillis(now), minAgeMillis - config.skewNanos() / NANOS_PER_MILLI)) {
            merging.forgetHorizon();
        }
    }

    /** Begins to drop what is old enough. Called each interval. */
    public void onTick(long now, Outbox out) {
        future = table.tombstonesAfter(HybridClock.at(clock.wallMillis(now) + clock.skewMillis()));
        if (!behind) {
            collect(now, out);
        }
    }

    /** Returns whether a routine comparison should wait for a {@link Sweep}. */
    public boolean isSweeping(long now) {
        return sweep.isUnderWay(behind, now);
    }

    /** Returns how many tombstones were dated in the future at the last tick. They stay until that time has passed. */
    public int futureTombstones() {
        return future;
    }

    /** Returns a sentence for the writer to a full state. */
    public String whenRoomReturns(long now) {
        String rule = "A deleted entry frees its place after " + minutes(minAgeMillis);
        long first = table.firstEndStamp();
        return first == Long.MAX_VALUE
                ? rule
                : rule + ". Room returns in about "
                        + minutes(HybridClock.millis(first) + minAgeMillis - clock.wallMillis(now));
    }

    private static String minutes(long millis) {
        long minutes = (millis + 59_999) / 60_000;
        return minutes <= 1 ? "a minute" : minutes + " minutes";
    }

    /** Goes on with the next batch, if that is its timer. */
    public void onRound(Timer.StateRound timer, long now, Outbox out) {
        if (behind && timer.equals(NEXT_BATCH)) {
            collect(now, out);
        }
    }

    private void collect(long now, Outbox out) {
        if (steps != clock.steps() || time.offsetMillis() != 0) {
            steps = clock.steps();
            steadySince = now;
        }
        long horizon = merging.horizon();
        int left = BATCH - approach(BATCH, now, out);
        behind = target != 0 || !dropByAge(left, now, out);
        reportIfEarly(horizon, now, out);
        if (behind) {
            sweep.onFullBatch(now);
            out.schedule(PAUSE_NANOS, NEXT_BATCH);
        }
    }

    /** Drops up to {@code most} entries on the way to the target, and returns how many. */
    private int approach(int most, long now, Outbox out) {
        target = Math.min(target, before(clock.wallMillis(now), minAgeMillis));
        int dropped = 0;
        for (; table.firstEndStamp() <= target; dropped++) {
            if (dropped == most) {
                return dropped;
            }
            merging.dropFirst(out);
        }
        merging.dropUpTo(target, out);
        target = 0;
        return dropped;
    }

    /** Buries and drops by this node's own clock, and returns whether nothing more is due. */
    private boolean dropByAge(int most, long now, Outbox out) {
        long wallMillis = clock.wallMillis(now);
        long oldEnough = before(wallMillis, minAgeMillis);
        if (table.firstEndStamp() > oldEnough) {
            return true;
        }
        // A clock that has jumped makes everything look old, and so does a cluster that was switched off. Members get
        // time to meet first.
        boolean trusted = now - steadySince >= config.graceNanos() && time.agreed();
        if (!trusted && (!crowded() || time.offsetMillis() != 0)) {
            return true;
        }
        // Burying frees room, which may let tombstones stay longer.
        if (!merging.buryExpired(oldEnough, most, out)) {
            return false;
        }
        int left = most;
        while (target == 0 && table.firstEndStamp() <= before(wallMillis, keptMillis(trusted))) {
            target = table.firstEndStamp();
            left -= approach(left, now, out);
        }
        return target == 0;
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
