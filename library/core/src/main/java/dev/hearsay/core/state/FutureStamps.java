package dev.hearsay.core.state;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a version that was stamped by a wrong clock from overriding all later writes.
 *
 * <p>A's clock is a day ahead when A writes a key, and is then set back. B writes the same key afterwards, with a
 * lesser stamp. A's version gives way to B's, and a {@link Correction} says so to all members. Where none can be
 * written, its holders are told to drop it. If it is merged again after all, B's version gets a greater stamp.
 */
final class FutureStamps {
    /** How many versions that gave way are remembered. Beyond that, the oldest is forgotten. */
    private static final int MAX_REMEMBERED = 1 << 16;

    /** The last sixth of the allowed skew counts as almost ahead: 10 s by default, or several comparisons. */
    private static final int MARGIN_DIVISOR = 6;

    private final HybridClock clock;
    private final long skewMillis;
    private final OtherClocks others;

    /** Hashes of the versions that gave way. */
    private final Set<Long> gaveWay = new LinkedHashSet<>();

    /** Covers the versions that have lost here, and those that a member had when its clock was set back. */
    private final Origins seen = new Origins();

    FutureStamps(StateContext context, OtherClocks others) {
        this.clock = context.clock();
        this.skewMillis = context.config().skewNanos() / 1_000_000;
        this.others = others;
    }

    Origins seen() {
        return seen;
    }

    /** Returns whether some members cannot read a {@link Correction}. */
    boolean hasEarlierRelease(long now) {
        return others.includeEarlierRelease(now);
    }

    /** Returns the greatest acceptable stamp: the wall time plus the allowed skew. */
    long latest(long now) {
        return HybridClock.at(clock.wallMillis(now) + skewMillis);
    }

    /** Returns whether a version is stamped after {@link #latest}. */
    boolean isAhead(Entry entry, long now) {
        long latest = latest(now);
        return entry.stamp() > latest || entry.time() > latest;
    }

    /** Returns whether a version is ahead of the clock that wrote a correction, while this node doubts its own. */
    boolean isAheadOf(Entry correction, Entry version, long now) {
        return version.stamp() > correction.stamp() + HybridClock.at(skewMillis) && others.mayBeAhead(now);
    }

    /**
     * Returns whether data is ahead, or has only just ceased to be. That is when members pass on the old versions of a
     * wrong clock.
     */
    boolean isAlmostAhead(Entry entry, long now) {
        return StateKind.isData(entry.id().kind())
                && entry.time() > latest(now) - HybridClock.at(skewMillis / MARGIN_DIVISOR);
    }

    /** Returns whether data has a wrong stamp: it is at least almost ahead of a clock that most members agree with. */
    boolean isWrong(Entry entry, long now) {
        return isAlmostAhead(entry, now) && others.agree(now);
    }

    /** Returns whether a version is ahead of this node's clock, but not of the clocks of most members. */
    boolean isAheadOnlyHere(Entry entry, long now) {
        return isAhead(entry, now) && entry.time() <= latest(now) + HybridClock.at(Math.max(0, -others.ahead(now)));
    }

    /**
     * Returns whether {@code known} gives way to {@code entry}, although that has a lesser stamp. A fact gives way to that of
     * any other process, which most members believe. A member that runs states its facts again.
     */
    boolean yields(Entry known, Entry entry, long now) {
        return mayYield(known, entry, now)
                && (isAfterSetBack(entry, seen, now)
                        || (known.writer() != entry.writer() && entry.id().kind() == StateKind.FACT));
    }

    private boolean mayYield(Entry known, Entry entry, long now) {
        return entry.stamp() != known.stamp() && entry.floor() >= known.floor() && canGoNow(known, now);
    }

    /** Remembers a version that has lost on arrival, if it would look new when it is sent again or this clock is set back. */
    void onLost(Entry known, Entry entry, long now) {
        if (entry.stamp() != known.stamp()
                && (!isAhead(known, now) || (isAlmostAhead(entry, now) && mayYield(known, entry, now)))) {
            seen.note(entry);
        }
    }

    /**
     * Returns whether a version was written since this clock was set back. An old one from a wrong clock has such a stamp too,
     * and earlier releases give no way to tell.
     *
     * @param old the versions that are known not to be new
     */
    boolean isAfterSetBack(Entry entry, Origins old, long now) {
        return entry.stamp() > HybridClock.at(clock.wallMillis(clock.setBackAt()))
                && (!(old.includes(entry) || isAlmostAhead(entry, now)) || hasEarlierRelease(now));
    }

    /** Remembers {@code before} if it was replaced by another origin, or by a lesser stamp. */
    void replaced(@Nullable Entry before, Entry entry) {
        if (before != null && before.origin() != entry.origin()) {
            seen.note(before);
        }
        if (before != null && before.stamp() > entry.stamp()) {
            gaveWay.add(before.hash());
            if (gaveWay.size() > MAX_REMEMBERED) {
                gaveWay.remove(gaveWay.iterator().next());
            }
        }
    }

    /** Returns whether this version gave way earlier and still has to: it is ahead, or this node's own clock may be. */
    boolean givesWay(Entry entry, long now) {
        return !gaveWay.isEmpty() && gaveWay.contains(entry.hash()) && (isAhead(entry, now) || others.mayBeAhead(now));
    }

    /**
     * Returns whether this version, which has just been merged, gave way earlier. Forgets it, so it returns true only
     * once.
     */
    boolean isBack(Entry entry) {
        return !gaveWay.isEmpty() && gaveWay.remove(entry.hash());
    }

    /** Returns whether this version may be dropped: it is ahead of a clock that most members agree with. */
    boolean canGoNow(Entry known, long now) {
        return isAhead(known, now) && others.agree(now);
    }
}
