package dev.hearsay.core.state.time;

import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.spread.Partners;

/**
 * Tells whether what looks old by the pool's time is really that old. A clock that has jumped makes everything look old,
 * so the time is trusted only once it has been <i>steady</i>: neither set nor in doubt.
 *
 * <p>A new process takes the word of a member whose clock agrees with its own. After each deploy it would otherwise hold
 * on to expired entries that the others have dropped.
 */
final class ClockTrust {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final HybridClock clock;
    private final PoolTime time;
    private final Partners partners;
    private final long graceNanos;

    /** Since when the time has been steady in this process, and its {@link HybridClock#steps} then. */
    private long steadySince;

    private int steps = -1;

    /** Since when the time has been steady here, or at a member with the same time. */
    private long vouchedSince;

    ClockTrust(StateContext context, PoolTime time, Partners partners) {
        this.clock = context.clock();
        this.time = time;
        this.partners = partners;
        this.graceNanos = context.config().graceNanos();
    }

    /** Starts anew if the time has been set, or is in doubt. */
    void review(long now) {
        if (steps != clock.steps() || time.offsetMillis() != 0) {
            steps = clock.steps();
            steadySince = now;
            vouchedSince = now;
        }
    }

    /** Returns what others are told in {@link StateFrame.Summary#steadySeconds}. */
    int steadySeconds(long now) {
        review(now);
        long seconds = Math.min(now - vouchedSince, graceNanos) / NANOS_PER_SECOND;
        return time.agreed() ? (int) Math.min(seconds, Integer.MAX_VALUE) : 0;
    }

    void onSummary(StateFrame.Summary summary, long now) {
        review(now);
        long steadyNanos = summary.steadySeconds() * NANOS_PER_SECOND;
        if (Math.abs(summary.settled().wallMillis() - clock.wallMillis(now)) <= clock.skewMillis()
                && steadyNanos > now - vouchedSince) {
            vouchedSince = now - steadyNanos;
        }
    }

    /** Returns whether a lifetime of that length, which looks over, is really over. */
    boolean confirmsExpiry(long millis, long now) {
        review(now);
        return confirms(millis, now - vouchedSince);
    }

    /** Like {@link #confirmsExpiry}, but by this process alone: the members of a cluster that was switched off get time to meet. */
    boolean confirmsAge(long millis, long now) {
        review(now);
        return confirms(millis, now - steadySince);
    }

    /**
     * If the time has been steady for the whole span, even a wrong clock is right about it: the entry was dated by this
     * clock, or written before.
     */
    private boolean confirms(long millis, long steadyNanos) {
        boolean timed = steadyNanos / NANOS_PER_MILLI >= millis;
        return time.agreed() ? timed || steadyNanos >= graceNanos : timed && partners.count(1) == 0;
    }
}
