package dev.hearsay.core.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the clocks of the last few members heard from, which is the only way to tell whether this node's own clock
 * is right. The readings are discarded when the own clock is set, or the machine was suspended.
 * They are also discarded after a long pause, when those that have waited in the socket would make this clock look ahead.
 */
final class OtherClocks {
    /** How many members' clocks are remembered. */
    private static final int KEPT = 7;

    /** How many clocks a verdict needs, if there are that many other members. A guess. */
    private static final int MIN_CLOCKS = 3;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** How long it takes to read what has waited during a pause. A guess. */
    private static final long BACKLOG_MILLIS = 1000;

    private final HybridClock clock;

    /** Counts the live members that report their clocks, up to the given number. */
    private final IntUnaryOperator members;

    private final long skewMillis;
    private final long graceNanos;

    /** For each member, the most recent last: its wall time when this machine's monotonic clock was at zero. */
    private final Map<String, Long> shown = new LinkedHashMap<>();

    /** The extremes of {@link #shown}, unless that is empty. */
    private long least;

    private long greatest;

    /** See {@link HybridClock#steps}. */
    private int steps;

    /** When the last long pause ended, on the monotonic clock. */
    private @Nullable Long resumedAt;

    private @Nullable Long earlierReleaseAt;

    /** The latest time that another member's clock has shown, in milliseconds since 1970. */
    private long reached;

    /** The offset that was last reported to the application. */
    private long told;

    OtherClocks(StateContext context, IntUnaryOperator members) {
        this.clock = context.clock();
        this.members = members;
        this.graceNanos = context.config().graceNanos();
        this.skewMillis = context.config().skewNanos() / NANOS_PER_MILLI;
    }

    void onPause(long nanos, long now) {
        if (nanos / NANOS_PER_MILLI > skewMillis / 2) {
            resumedAt = now;
            shown.clear();
        }
    }

    /** Notes that a member of {@code b96d25d} or before was heard. */
    void hearEarlierRelease(long now) {
        earlierReleaseAt = now;
    }

    /** Returns whether such a member was heard within the grace. It knows neither origins nor corrections. */
    boolean includeEarlierRelease(long now) {
        return earlierReleaseAt != null && now - earlierReleaseAt < graceNanos;
    }

    /** Records a member's wall time. */
    void hear(String member, long wallMillis, long now) {
        onReached(wallMillis);
        if (resumedAt != null && (now - resumedAt) / NANOS_PER_MILLI < BACKLOG_MILLIS) {
            return;
        }
        forgetIfSet();
        shown.remove(member);
        shown.put(member, wallMillis - now / NANOS_PER_MILLI);
        if (shown.size() > KEPT) {
            shown.remove(shown.keySet().iterator().next());
        }
        least = Collections.min(shown.values());
        greatest = Collections.max(shown.values());
    }

    /** Notes that another member's clock has shown that time, however long ago. */
    void onReached(long wallMillis) {
        reached = Math.max(reached, wallMillis);
    }

    /** Assumes that the known clocks have run on, because idle members rarely report them. */
    void extrapolate(long now) {
        if (!shown.isEmpty()) {
            onReached(greatest + now / NANOS_PER_MILLI);
        }
    }

    /** Returns the greatest stamp that another member may have accepted, even if its clock was set back since. */
    long accepted() {
        return HybridClock.at(reached + skewMillis);
    }

    /**
     * Returns by how many milliseconds this node's clock is ahead of most members' clocks; negative if it is behind.
     * Returns 0 within the allowed skew, or if too few clocks are known.
     */
    long ahead(long now) {
        if (allClose(now) || tooFew()) {
            return 0;
        }
        List<Long> all = differences(now);
        long low = all.get((all.size() - 1) / 2);
        long high = all.get(all.size() / 2);
        if (low > skewMillis) {
            return low;
        }
        return high < -skewMillis ? high : 0;
    }

    /** Returns whether this node's clock is ahead, or its stamps still are, or it was set too recently to tell. */
    boolean mayBeAhead(long now) {
        return ahead(now) > 0
                || clock.last() > HybridClock.at(clock.wallMillis(now) + skewMillis)
                || (clock.steps() > 1 && tooFew());
    }

    /** Returns whether the clocks of most members agree with this node's. */
    boolean agree(long now) {
        if (tooFew()) {
            return false;
        }
        List<Long> all = differences(now);
        return all.get((all.size() - 1) / 2) >= -skewMillis && all.get(all.size() / 2) <= skewMillis;
    }

    private void forgetIfSet() {
        if (steps != clock.steps()) {
            steps = clock.steps();
            shown.clear();
        }
    }

    /** Spares the median in the usual case, because each write and each tick asks. */
    private boolean allClose(long now) {
        long here = shownHere(now);
        return shown.isEmpty() || (here - least <= skewMillis && here - greatest >= -skewMillis);
    }

    private long shownHere(long now) {
        return clock.wallMillis(now) - now / NANOS_PER_MILLI;
    }

    private boolean tooFew() {
        forgetIfSet();
        return shown.isEmpty() || shown.size() < members.applyAsInt(MIN_CLOCKS);
    }

    /** Returns how far this node's clock is ahead of each known clock, in ascending order. */
    private List<Long> differences(long now) {
        long here = shownHere(now);
        List<Long> all = new ArrayList<>();
        for (long there : shown.values()) {
            all.add(here - there);
        }
        all.sort(null);
        return all;
    }

    /** Called each interval. Tells the application when this node's clock goes wrong, and when it is right again. */
    void tell(long now, Outbox out) {
        long ahead = ahead(now);
        if (Long.signum(ahead) != Long.signum(told) && (ahead != 0 || agree(now))) {
            told = ahead;
            out.emit(new Event.StateClockApart(ahead));
        }
    }
}
