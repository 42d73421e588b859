package dev.hearsay.core.state.time;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.merge.Merging;
import dev.hearsay.core.state.merge.Merging.Outcome;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.spread.Partners;
import dev.hearsay.core.state.table.StateTable;
import org.jspecify.annotations.Nullable;

/**
 * Drops tombstones by their age, as Cassandra does after {@code gc_grace_seconds}.
 *
 * <p>A is away while B deletes a key. When A returns with the key, only B's tombstone tells the deletion from a write that B has missed. So
 * tombstones outlive the longest absence that is promised, {@code reapFailedAfter}. If A returns after the tombstone is gone, the key comes
 * back: nothing is ever deleted for being old and unknown.
 *
 * <p>A crowded state cannot keep tombstones that long. It drops the oldest after the grace period, and sooner in a
 * {@link Shortage}. A member that has the only copy of the state needs no grace period. But the tombstones that an
 * absent member may lack stay for the promised time, even if writes are then refused.
 *
 * <p>An expired entry hides the versions that it replaced, so it is buried: it becomes a tombstone, which frees its value.
 * An entry that has {@linkplain Lapses lapsed} hides nothing, and is dropped. Neither can be undone, so both wait for
 * {@link ClockTrust}.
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
    private final Partners partners;
    private final ClockTrust trust;
    private final Sweep sweep;
    private final Shortage shortage = new Shortage();

    /** How far two accepted clocks can differ. What has ended so long ago has ended for every member. */
    private final long marginMillis;

    /**
     * The age at which a tombstone is dropped from a crowded state, from one with many tombstones, and from any other.
     */
    private final long minAgeMillis;

    private final long promisedMillis;
    private final long maxAgeMillis;

    /** The horizon that this node has yet to reach; 0 if there is none. */
    private long target;

    /** The horizon after the last {@link Shortage}. */
    private long shortageHorizon;

    /** Whether {@link #NEXT_BATCH} is scheduled. */
    private boolean behind;

    private int future;

    /** From this stamp on, an absent member may lack entries; {@link Long#MAX_VALUE} if nobody is absent. */
    private long missedFrom = Long.MAX_VALUE;

    /** False once those members are back. A {@link Shortage} then has its own evidence that they have caught up. */
    private boolean stillSilent;

    /** Whether this node has a store, of which an earlier copy can return. */
    private boolean stored;

    /** @param absenceNanos the longest absence after which deleted keys stay deleted */
    public TombstoneCollector(
            StateContext context, Merging merging, PoolTime time, Partners partners, long absenceNanos) {
        this.config = context.config();
        this.clock = context.clock();
        this.table = context.table();
        this.merging = merging;
        this.time = time;
        this.partners = partners;
        this.sweep = new Sweep(config);
        this.trust = new ClockTrust(context, time, partners);
        this.minAgeMillis = config.graceNanos() / NANOS_PER_MILLI + config.skewNanos() / NANOS_PER_MILLI;
        this.marginMillis = Math.min(minAgeMillis, 2 * clock.skewMillis());
        this.promisedMillis = minAgeMillis + absenceNanos / NANOS_PER_MILLI;
        this.maxAgeMillis = minAgeMillis + SPARE_ABSENCES * (absenceNanos / NANOS_PER_MILLI);
    }

    /** Notes that this node has a store. */
    public void onRestored() {
        stored = true;
    }

    /** See {@link dev.hearsay.core.state.SharedState#keepDeletionsSince}. */
    public void keepSince(long wallMillis, boolean stillSilent) {
        this.stillSilent = stillSilent;
        missedFrom = wallMillis == Long.MAX_VALUE ? wallMillis : before(wallMillis, marginMillis);
    }

    /** Returns what others are told of this node's horizon and clock. */
    public StateFrame.Settled settled(long now) {
        return new StateFrame.Settled(merging.horizon(), time.machineMillis(now));
    }

    /** See {@link StateFrame.Summary#steadySeconds}. */
    public int steadySeconds(long now) {
        return trust.steadySeconds(now);
    }

    /** Notes what a member says of its clock. */
    public void onSummary(StateFrame.Summary summary, long now) {
        trust.onSummary(summary, now);
    }

    /** Returns the stamp up to which a node that was last in sync at {@code stamp} may have dropped tombstones. */
    public long horizonAt(long stamp) {
        return before(HybridClock.millis(stamp), promisedMillis);
    }

    /** Adopts the horizon of a member that this node has caught up with, unless that member's clock is off. */
    public void adopt(StateFrame.Settled theirs, long now, Outbox out) {
        if (Math.abs(theirs.wallMillis() - clock.wallMillis(now)) <= clock.skewMillis()) {
            long horizon = merging.horizon();
            target = Math.max(target, theirs.dropped());
            approach(BATCH, now, out);
            reportIfEarly(horizon, now, out);
        }
    }

    /** Notes that an exchange has fetched all that a member had. */
    public void onExchanged() {
        shortage.onExchanged();
    }

    /** Returns whether a member still keeps tombstones that this node has dropped for lack of room. */
    public boolean isAheadOf(StateFrame.Settled theirs, long now) {
        return theirs.dropped() < merging.horizon() && isEarly(now);
    }

    /**
     * Merges another member's version, unless it has lapsed. Tombstones give way to a value.
     *
     * @param intact whether it is {@link Entry#intact}
     * @param known the version that the table has
     */
    public Outcome merge(Entry entry, boolean intact, @Nullable Entry known, long now, Outbox out) {
        if (known == null && hasPassed(entry.lapseStamp(), entry, now)) {
            return Outcome.OVER;
        }
        long wallMillis = clock.wallMillis(now);
        if (entry.holds(wallMillis)) {
            if (known == null || entry.supersedes(known)) {
                makeRoomFor(entry, now, out);
            } else if (known.endStamp() <= before(wallMillis, marginMillis)) {
                shortage.restartWait(now);
            }
        }
        return merging.merge(entry, intact, now, out);
    }

    private void makeRoomFor(Entry value, long now, Outbox out) {
        if (!lacksRoomFor(value)
                || !merging.fitsWithoutTombstones(value)
                || !value.intact()
                || time.offsetMillis() != 0) {
            return;
        }
        long horizon = merging.horizon();
        long upTo = shortage.onValueWithoutRoom(now) && !stillSilent
                ? before(clock.wallMillis(now), marginMillis)
                : droppableUpTo(now);
        for (int i = 0; i < BATCH && table.firstEndStamp() <= upTo && lacksRoomFor(value); i++) {
            merging.dropUpTo(table.firstEndStamp(), out);
            shortageHorizon = merging.horizon();
        }
        reportIfEarly(horizon, now, out);
    }

    private boolean lacksRoomFor(Entry value) {
        return merging.full(value, table.find(value.id()), false);
    }

    /** Resets the horizon if the clock was set back behind it. New tombstones would otherwise be dropped at once. */
    public void onClock(long now) {
        long wallMillis = clock.wallMillis(now);
        long byAge = before(wallMillis, config.graceNanos() / NANOS_PER_MILLI);
        if (merging.horizon() > Math.max(byAge, Math.min(shortageHorizon, before(wallMillis, marginMillis / 2)))) {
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
        if (missedFrom != 0 && table.firstEndStamp() > missedFrom && table.size() > table.live()) {
            return "Deleted entries keep their place while a member is not responding, and for ten minutes after its"
                    + " return, because it would bring them back. If its process has stopped,"
                    + " run 'hearsay force-leave NAME'";
        }
        String rule = "A deleted entry frees its place after " + minutes(leastAgeMillis());
        if (!hasOnlyCopy() && table.size() > table.live()) {
            rule += ". A lower graceNanos (state_grace) shortens that, but a member that is away for longer can then"
                    + " bring deleted values back";
        }
        Entry first = table.firstEnding();
        // Running members renew their facts, so the end of a fact promises no room.
        if (first == null || (first.id().kind() == StateKind.FACT && table.size() == table.live())) {
            return rule;
        }
        long room = HybridClock.millis(table.firstEndStamp()) + leastAgeMillis();
        Entry lapsing = table.firstLapsing();
        if (lapsing != null && (lapsing.deleted() || lapsing.id().kind() != StateKind.FACT)) {
            room = Math.min(room, HybridClock.millis(lapsing.lapseStamp()) + marginMillis);
        }
        return rule + ". Room returns in about " + minutes(room - clock.wallMillis(now));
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
        trust.review(now);
        long horizon = merging.horizon();
        int left = BATCH - approach(BATCH, now, out);
        // Burying frees room, which may let tombstones stay longer.
        boolean done =
                target == 0 && dropLapsed(left, now, out) && buryExpired(left, now, out) && dropByAge(left, now, out);
        reportIfEarly(horizon, now, out);
        return done;
    }

    /** Returns the stamp beyond which only a {@link Shortage} drops tombstones. */
    private long droppableUpTo(long now) {
        long wallMillis = clock.wallMillis(now);
        return Math.min(before(wallMillis, leastAgeMillis()), Math.max(missedFrom, before(wallMillis, promisedMillis)));
    }

    private long leastAgeMillis() {
        return hasOnlyCopy() ? marginMillis : minAgeMillis;
    }

    private boolean hasOnlyCopy() {
        return !stored && partners.listsOnlySelf();
    }

    /** Drops up to {@code most} entries on the way to the target, and returns how many. */
    private int approach(int most, long now, Outbox out) {
        target = Math.min(target, droppableUpTo(now));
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

    /** Drops up to {@code most} lapsed entries, and returns whether that was all. */
    private boolean dropLapsed(int most, long now, Outbox out) {
        int left = most;
        for (Entry first = table.firstLapsing();
                first != null && hasPassed(first.lapseStamp(), first, now);
                first = table.firstLapsing()) {
            if (left-- == 0) {
                return false;
            }
            if (mayHideUnseen(first)) {
                merging.put(first.deleted() ? first.pinned() : first.pinned().expiryTombstone(), out);
            } else {
                merging.dropLapsed(first, out);
            }
        }
        return true;
    }

    /** An absent member may have written an earlier version. A tombstone hides that, as long as there is room. */
    private boolean mayHideUnseen(Entry lapsed) {
        return missedFrom != 0
                && lapsed.time() > missedFrom
                && StateKind.isData(lapsed.id().kind())
                && !hasManyTombstones()
                && !crowded();
    }

    /** Replaces up to {@code most} expired entries with tombstones, and returns whether that was all. */
    private boolean buryExpired(int most, long now, Outbox out) {
        int left = most;
        for (Entry first = table.firstExpiring();
                first != null && hasPassed(first.endStamp(), first, now);
                first = table.firstExpiring()) {
            if (left-- == 0) {
                return false;
            }
            merging.put(first.expiryTombstone(), out);
        }
        return true;
    }

    /** Returns whether the end or the lapse of an entry is past for every member. */
    private boolean hasPassed(long stamp, Entry entry, long now) {
        if (stamp > before(clock.wallMillis(now), marginMillis) || time.offsetMillis() != 0) {
            return false;
        }
        long lifetimeMillis = HybridClock.millis(stamp) - HybridClock.millis(entry.stamp());
        return crowded() || trust.confirmsExpiry(lifetimeMillis + marginMillis, now);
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
        long keptMillis = hasManyTombstones() ? promisedMillis : maxAgeMillis;
        return trust.confirmsAge(keptMillis, now) ? before(clock.wallMillis(now), keptMillis) : 0;
    }

    private boolean hasManyTombstones() {
        return table.size() - table.live() > config.maxEntries() / LIMIT_DIVISOR
                || table.tombstoneBytes() > config.maxBytes() / LIMIT_DIVISOR;
    }

    private boolean crowded() {
        return table.size() >= config.maxEntries() - config.maxEntries() / LIMIT_DIVISOR
                || table.bytes() >= config.maxBytes() - config.maxBytes() / LIMIT_DIVISOR;
    }

    private void reportIfEarly(long horizonBefore, long now, Outbox out) {
        if (merging.horizon() > horizonBefore && isEarly(now) && !hasOnlyCopy()) {
            out.emit(new Event.StateTombstonesCut(horizonAgeMillis(now)));
        }
    }

    /** Returns whether tombstones were dropped within the promised absence. */
    private boolean isEarly(long now) {
        return horizonAgeMillis(now) < promisedMillis - minAgeMillis;
    }

    private long horizonAgeMillis(long now) {
        return clock.wallMillis(now) - HybridClock.millis(merging.horizon());
    }

    /** Returns the stamp that lies {@code millis} before a wall time; 0 if that is before 1970. */
    private static long before(long wallMillis, long millis) {
        return HybridClock.at(Math.max(0, wallMillis - millis));
    }
}
