package dev.hearsay.core.state;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/**
 * What the clocks of other members show, as far as the last few have said: the only way to tell whether this node's is right. When that has
 * been set, or the machine was suspended, they have to say it again.
 */
final class OtherClocks {
    /** Members whose clocks are remembered. */
    private static final int KEPT = 7;

    /** Members that must have been heard before this node believes them, if there are so many. */
    private static final int FEWEST = 3;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final HybridClock clock;

    /** How many live members there are whose clocks can be heard, counted up to that number. */
    private final IntUnaryOperator members;

    private final long skewMillis;

    /** By member, the last heard at the end: what its clock showed when this machine's monotonic one would have shown zero. */
    private final Map<String, Long> shown = new LinkedHashMap<>();

    /** Among those, if there are any. */
    private long least;

    private long greatest;

    /** See {@link HybridClock#steps}. */
    private int steps;

    /** What the application was told last. */
    private long told;

    OtherClocks(StateContext context, IntUnaryOperator members) {
        this.clock = context.clock();
        this.members = members;
        this.skewMillis = context.config().skewNanos() / NANOS_PER_MILLI;
    }

    /** A member says what its clock shows. */
    void hear(String member, long wallMillis, long now) {
        forgetIfSet();
        shown.remove(member);
        shown.put(member, wallMillis - now / NANOS_PER_MILLI);
        if (shown.size() > KEPT) {
            shown.remove(shown.keySet().iterator().next());
        }
        least = Collections.min(shown.values());
        greatest = Collections.max(shown.values());
    }

    /**
     * By how many milliseconds this node's clock is ahead of those of most members, or below 0, behind them; 0 if that is no more than clocks
     * may be apart, or nobody can tell.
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

    /** Whether this node's clock is ahead, or was and the stamps still are, or was set a moment ago, so that nobody can tell yet. */
    boolean mayBeAhead(long now) {
        return ahead(now) > 0
                || clock.last() > HybridClock.at(clock.wallMillis(now) + skewMillis)
                || (clock.steps() > 1 && tooFew());
    }

    /** Whether the clocks of most members agree with this node's. */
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

    /** The usual case, which is asked about at each write and each tick, needs no median. */
    private boolean allClose(long now) {
        long here = shownHere(now);
        return shown.isEmpty() || (here - least <= skewMillis && here - greatest >= -skewMillis);
    }

    private long shownHere(long now) {
        return clock.wallMillis(now) - now / NANOS_PER_MILLI;
    }

    private boolean tooFew() {
        forgetIfSet();
        return shown.isEmpty() || shown.size() < members.applyAsInt(FEWEST);
    }

    /** From the clock that is furthest ahead of this node's to the one that is furthest behind. */
    private List<Long> differences(long now) {
        long here = shownHere(now);
        List<Long> all = new ArrayList<>();
        for (long there : shown.values()) {
            all.add(here - there);
        }
        all.sort(null);
        return all;
    }

    /** Tells the application when this node's clock begins to be wrong, and when it is right again. */
    void tell(long now, Outbox out) {
        long ahead = ahead(now);
        if (Long.signum(ahead) != Long.signum(told) && (ahead != 0 || agree(now))) {
            told = ahead;
            out.emit(new Event.StateClockApart(ahead));
        }
    }
}
