package dev.hearsay.core.state;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import java.util.List;

/** Draws the conclusions from a comparison: which own writes another member has, and up to when this node is in sync. */
final class SyncPoints {
    private final StateContext context;
    private final UnreplicatedWrites unreplicated;
    private final OtherClocks clocks;
    private final TombstoneCollector tombstones;

    /** Up to that stamp this node had what others had; 0 if it has not been in sync yet. */
    private long inSync;

    SyncPoints(
            StateContext context, UnreplicatedWrites unreplicated, OtherClocks clocks, TombstoneCollector tombstones) {
        this.context = context;
        this.unreplicated = unreplicated;
        this.clocks = clocks;
        this.tombstones = tombstones;
    }

    /** Continues from the stamp up to which an earlier process was in sync. */
    void restore(long stamp) {
        inSync = stamp;
    }

    /** Returns what others are told of this node's horizon and clock. */
    StateFrame.Settled settled(long now) {
        return tombstones.settled(now);
    }

    /** Notes what a member's clock shows. */
    void hear(String member, StateFrame.Settled theirs, long now) {
        clocks.hear(member, theirs.wallMillis(), now);
        if (theirs.isOfEarlierRelease()) {
            clocks.hearEarlierRelease(now);
        }
        if (!isClose(theirs, now)) {
            context.counters().count(Counter.STATE_CLOCKS_APART);
        }
    }

    /**
     * Confirms all own writes except these, which another member lacks. Confirms nothing while this node's clock may be
     * ahead: that member's clock is then ahead too, and members with right clocks refuse the writes.
     */
    void lacking(List<Entry> entries, long now) {
        if (!clocks.mayBeAhead(now)) {
            unreplicated.lacking(entries);
        }
    }

    /**
     * Confirms the own writes up to that stamp, at which another member had the same state. The clock matters as in
     * {@link #lacking}.
     */
    void equal(long stamp, long now) {
        if (!clocks.mayBeAhead(now)) {
            unreplicated.equal(stamp);
        }
    }

    /** Records that this node has everything that another member had at that stamp. */
    void caughtUp(long stamp, StateFrame.Settled theirs, long now, Outbox out) {
        if (isClose(theirs, now)) {
            inSync = Math.max(inSync, stamp);
            out.emit(new Event.StateSynced(unreplicated.shared(inSync)));
            tombstones.adopt(theirs, now, out);
        }
    }

    /**
     * Returns whether the other clock is within the skew of this node's. If not, one of them is wrong, and the other's
     * horizon means nothing here.
     */
    private boolean isClose(StateFrame.Settled theirs, long now) {
        return Math.abs(theirs.wallMillis() - context.clock().wallMillis(now))
                <= context.config().skewNanos() / 1_000_000;
    }
}
