package dev.hearsay.core.state;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Versions whose stamps are further ahead than clocks can be apart. Some are in the table after clocks were ahead and have been set back. Such
 * a version gives way to whatever was written since, which has a lesser stamp. Whoever still has it is told to give it up; should it be taken
 * one day all the same, what stands in its place is given a greater stamp.
 */
final class FutureStamps {
    /** How many that gave way are remembered: the oldest is forgotten. */
    private static final int MOST = 1 << 16;

    private final HybridClock clock;
    private final long skewMillis;
    private final OtherClocks others;

    /** By hash. */
    private final Set<Long> gaveWay = new LinkedHashSet<>();

    FutureStamps(StateContext context, OtherClocks others) {
        this.clock = context.clock();
        this.skewMillis = context.config().skewNanos() / 1_000_000;
        this.others = others;
    }

    /** The greatest stamp that is not too far ahead. */
    long latest(long now) {
        return HybridClock.at(clock.wallMillis(now) + skewMillis);
    }

    /** Whether a version is stamped further ahead than that. */
    boolean isAhead(Entry entry, long now) {
        long latest = latest(now);
        return entry.stamp() > latest || entry.time() > latest;
    }

    /** Whether this version gives way to another with a lesser stamp. */
    boolean yields(Entry known, Entry entry, long now) {
        return entry.stamp() > HybridClock.at(clock.wallMillis(clock.setBackAt())) && canGoNow(known, now);
    }

    /** An entry has taken the place of another. */
    void replaced(@Nullable Entry before, Entry entry) {
        if (before != null && before.stamp() > entry.stamp()) {
            gaveWay.add(before.hash());
            if (gaveWay.size() > MOST) {
                gaveWay.remove(gaveWay.iterator().next());
            }
        }
    }

    /** Whether this has given way here, and still has to: it is ahead, or seems not to be because this node's clock is. */
    boolean givesWay(Entry entry, long now) {
        return !gaveWay.isEmpty() && gaveWay.contains(entry.hash()) && (isAhead(entry, now) || others.mayBeAhead(now));
    }

    /** Whether this had given way, and has been taken again: says so once. */
    boolean isBack(Entry entry) {
        return !gaveWay.isEmpty() && gaveWay.remove(entry.hash());
    }

    /** Whether this version can be given up: this node's clock is right, and others can have something later for it. */
    boolean canGoNow(Entry known, long now) {
        return isAhead(known, now) && others.agree(now);
    }
}
