package dev.hearsay.core.state.time;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateKind;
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
 * <p>A crowded state cannot keep tombstones that long. It drops the oldest once {@link Receipts} show that no
 * copy of the state lacks them, or else after the grace period.
 *
 * <p>An expired entry hides the versions that it replaced, so it is buried: it becomes a tombstone, which frees its value.
 * That cannot be undone, and so has to wait while the clock may be ahead.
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

    /** Receipts begin when less than a fifth of a limit is free, so that they have arrived when the state is crowded. */
    private static final int RECEIPTS_DIVISOR = 5;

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
    private final Receipts receipts;
    private final Sweep sweep;
    private final EndedSubscriptions subscriptions;

    /** How far two accepted clocks can differ. What has ended so long ago has ended for every member. */
    private final long marginMillis;

    /**
     * The age at which a tombstone is dropped from a crowded state without receipts, from one with many tombstones, and from any other.
     */
    private final long minAgeMillis;

    private final long promisedMillis;
    private final long maxAgeMillis;

    /** Since when the wall clock has been neither set nor in doubt, and its {@link HybridClock#steps} then. */
    private long steadySince;

    private int steps = -1;

    /** The horizon that this node has yet to reach; 0 if there is none. */
    private long target;

    /** The latest horizon that receipts have allowed. */
    private long confirmedHorizon;

    /** Whether {@link #NEXT_BATCH} is scheduled. */
    private boolean behind;

    private int future;

    /** @param absenceNanos the longest absence after which deleted keys stay deleted */
    public TombstoneCollector(
            StateContext context, Merging merging, PoolTime time, Receipts receipts, long absenceNanos) {
        this.config = context.config();
        this.clock = context.clock();
        this.table = context.table();
        this.merging = merging;
        this.time = time;
        this.sweep = new Sweep(config);
        this.subscriptions = new EndedSubscriptions(table, merging);
        this.receipts = receipts;
        this.minAgeMillis = minAgeMillis(config);
        this.marginMillis = Math.min(minAgeMillis, 2 * clock.skewMillis());
        this.promisedMillis = minAgeMillis + absenceNanos / NANOS_PER_MILLI;
        this.maxAgeMillis = minAgeMillis + SPARE_ABSENCES * (absenceNanos / NANOS_PER_MILLI);
    }

    static long minAgeMillis(StateConfig config) {
        return config.graceNanos() / NANOS_PER_MILLI + config.skewNanos() / NANOS_PER_MILLI;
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
        if (Math.abs(theirs.wallMillis() - clock.wallMillis(now)) <= clock.skewMillis()) {
            follow(theirs.dropped(), now, out);
        }
    }

    /** Takes a member's receipt, and adopts that member's horizon as far as all members have the deletions. */
    public void onReceipt(Member from, StateFrame.Receipt receipt, long now, Outbox out) {
        receipts.onReceipt(from, receipt, now);
        follow(Math.min(receipt.horizon(), confirmedUpTo()), now, out);
    }

    /** Sends this node's last receipt. */
    public void onStopping(long now, Outbox out) {
        receipts.onStopping(hasLessFreeThan(RECEIPTS_DIVISOR), merging.horizon(), now, out);
    }

    /** Notes that an exchange which began at that time has fetched all that the member had. */
    public void onFetched(String member, long begunAt) {
        receipts.onFetched(member, Math.min(before(clock.wallMillis(begunAt), 0), merging.takeEarliestRefusedEnd()));
    }

    /** Returns whether tombstones wait for receipts, which only exchanges can advance. */
    public boolean needsExchanges(long now) {
        return receipts.isActive() && table.firstEndStamp() <= before(clock.wallMillis(now), 0);
    }

    /** Returns whether a member still keeps tombstones that this node has dropped on the strength of receipts. */
    public boolean isAheadOf(StateFrame.Settled theirs) {
        return theirs.dropped() < Math.min(confirmedHorizon, merging.horizon());
    }

    private void follow(long theirHorizon, long now, Outbox out) {
        long horizon = merging.horizon();
        target = Math.max(target, theirHorizon);
        approach(BATCH, now, out);
        reportIfEarly(horizon, now, out);
    }

    /** Resets the horizon if the clock was set back behind it. New tombstones would otherwise be dropped at once. */
    public void onClock(long now) {
        long wallMillis = clock.wallMillis(now);
        long byAge = before(wallMillis, config.graceNanos() / NANOS_PER_MILLI);
        if (merging.horizon() > Math.max(byAge, Math.min(confirmedHorizon, before(wallMillis, marginMillis / 2)))) {
            merging.forgetHorizon();
        }
    }

    /** Begins to drop what is old enough. Called each interval. */
    public void onTick(long now, Outbox out) {
        future = table.tombstonesAfter(HybridClock.at(clock.wallMillis(now) + clock.skewMillis()));
        boolean purging = subscriptions.onTick(clock.wallMillis(now));
        receipts.onTick(purging || hasLessFreeThan(RECEIPTS_DIVISOR), merging.horizon(), now, out);
        if (!behind) {
            collect(now, out);
        }
    }

    /** Lets droppable tombstones give way to a new entry. A bulk load would fill the state before the next tick. */
    public void makeRoom(long now, Outbox out) {
        if (crowded() && table.firstEndStamp() <= droppableUpTo(now)) {
            collectBatch(now, out);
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
        boolean stored = receipts.anyStore();
        String rule = "A deleted entry frees its place after " + minutes(minAgeMillis)
                + (stored ? "" : ", or after " + minutes(marginMillis) + " if all members confirm the deletion");
        Entry first = table.firstEnding();
        // Running members renew their facts, so the end of a fact promises no room.
        if (first == null || (first.id().kind() == StateKind.FACT && table.size() == table.live())) {
            return rule;
        }
        long untilEnd = HybridClock.millis(table.firstEndStamp()) - clock.wallMillis(now);
        String awaited = stored ? null : receipts.awaited(before(clock.wallMillis(now), marginMillis));
        long wait = receipts.isActive() && receipts.coverAllCopies() && awaited == null ? marginMillis : minAgeMillis;
        return rule + ". Room returns in about " + minutes(untilEnd + wait)
                + (awaited == null ? "" : ", or sooner if '" + awaited + "' confirms");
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
        behind = !collectBatch(now, out);
        if (behind) {
            sweep.onFullBatch(now);
            out.schedule(PAUSE_NANOS, NEXT_BATCH);
        }
    }

    /** Returns whether nothing more is due. */
    private boolean collectBatch(long now, Outbox out) {
        if (steps != clock.steps() || time.offsetMillis() != 0) {
            steps = clock.steps();
            steadySince = now;
        }
        long horizon = merging.horizon();
        int left = BATCH - approach(BATCH, now, out);
        // Burying frees room, which may let tombstones stay longer.
        boolean done = target == 0 && buryExpired(left, now, out) && dropByAge(left, now, out);
        reportIfEarly(horizon, now, out);
        return done && subscriptions.purge(BATCH, receivedUpTo(), out);
    }

    /** Returns the stamp up to which no copy of the state can bring a deleted value back. */
    private long confirmedUpTo() {
        return receipts.coverAllCopies() ? receivedUpTo() : 0;
    }

    /** Returns the stamp up to which all members have all deletions, whichever clock has dated them. */
    private long receivedUpTo() {
        return time.offsetMillis() != 0
                ? 0
                : before(HybridClock.millis(Math.max(0, receipts.confirmedUpTo())), marginMillis);
    }

    /** Returns the stamp beyond which no tombstone is dropped, however full any member is. */
    private long droppableUpTo(long now) {
        return Math.max(confirmedUpTo(), before(clock.wallMillis(now), minAgeMillis));
    }

    /** Drops up to {@code most} entries on the way to the target, and returns how many. */
    private int approach(int most, long now, Outbox out) {
        target = Math.min(target, droppableUpTo(now));
        confirmedHorizon = Math.max(confirmedHorizon, Math.min(target, confirmedUpTo()));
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

    /** Replaces up to {@code most} expired entries with tombstones, and returns whether that was all. */
    private boolean buryExpired(int most, long now, Outbox out) {
        int left = most;
        for (Entry first = table.firstExpiring(); first != null && mayBury(first, now); first = table.firstExpiring()) {
            if (left-- == 0) {
                return false;
            }
            merging.put(first.expiryTombstone(), out);
        }
        return true;
    }

    private boolean mayBury(Entry entry, long now) {
        if (entry.endStamp() > before(clock.wallMillis(now), marginMillis) || time.offsetMillis() != 0) {
            return false;
        }
        long lifetimeMillis = entry.expires() - HybridClock.millis(entry.stamp());
        return crowded() || isTrusted(now) || hasTimed(lifetimeMillis + marginMillis, now);
    }

    /** Drops by this node's own clock, and returns whether nothing more is due. */
    private boolean dropByAge(int most, long now, Outbox out) {
        int left = most;
        while (target == 0 && time.offsetMillis() == 0 && table.firstEndStamp() <= dueUpTo(now)) {
            target = table.firstEndStamp();
            left -= approach(left, now, out);
        }
        return target == 0;
    }

    /** Returns the stamp up to which tombstones are due, given the room left and the trust in the clock. */
    private long dueUpTo(long now) {
        if (crowded()) {
            return droppableUpTo(now);
        }
        boolean many = table.size() - table.live() > config.maxEntries() / LIMIT_DIVISOR
                || table.tombstoneBytes() > config.maxBytes() / LIMIT_DIVISOR;
        long keptMillis = many ? promisedMillis : maxAgeMillis;
        return isTrusted(now) || hasTimed(keptMillis, now) ? before(clock.wallMillis(now), keptMillis) : 0;
    }

    /** A clock that has jumped makes everything look old, and so does a cluster that was switched off. Members get time to meet first. */
    private boolean isTrusted(long now) {
        return now - steadySince >= config.graceNanos() && time.agreed();
    }

    /**
     * Returns whether the clock has run for so long without a jump or a contradiction. An entry that looks so old is then
     * really so old, even if the clock is wrong: it was dated by this clock, or written before that run began.
     */
    private boolean hasTimed(long millis, long now) {
        return (now - steadySince) / NANOS_PER_MILLI >= millis && (time.agreed() || receipts.isAlone());
    }

    private boolean crowded() {
        return hasLessFreeThan(LIMIT_DIVISOR);
    }

    private boolean hasLessFreeThan(int divisor) {
        return table.size() >= config.maxEntries() - config.maxEntries() / divisor
                || table.bytes() >= config.maxBytes() - config.maxBytes() / divisor;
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
