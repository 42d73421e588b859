package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * Divides the time of a leave among its steps. Each step has a deadline, so it can use what earlier ones have left over,
 * but never what later ones need. Of 30 s, the deadlines are 15, 21.75, 25.4, 29 and 30 s. The shares are guesses.
 *
 * @param start when the time began to run, in nanoseconds of the leave's clock
 * @param nanos the time for all steps; zero for no limit
 */
record LeaveBudget(long start, long nanos) {
    static final LeaveBudget NONE = new LeaveBudget(0, 0);

    /** Reserved for the goodbye, or a quarter of the time if that is less. On a LAN it takes 0.3 s. */
    private static final long GOODBYE_NANOS = 1_000_000_000;

    /** Checks a setting, and cuts it to a day, so that sums cannot overflow. */
    static long toNanos(String setting, Duration time) {
        if (requireNonNull(time, setting + " is null").isNegative()) {
            throw new IllegalArgumentException(setting + " is " + time + ": must be zero or more");
        }
        return (time.toDays() > 0 ? Duration.ofDays(1) : time).toNanos();
    }

    /** Returns when the step must have ended. */
    long deadline(Departure.Step step) {
        long beforeGoodbye = nanos - Math.min(nanos / 4, GOODBYE_NANOS);
        long share = switch (step) {
            case WITHDRAW, FINISH_WORK -> nanos / 2;
            case HAND_OVER -> beforeGoodbye * 3 / 4;
            case FINISH_LISTENERS, LAST_WRITES, FINISH_JOIN -> beforeGoodbye * 7 / 8;
            case HAND_OFF -> beforeGoodbye;
            case GOODBYE -> nanos;
        };
        return nanos == 0 ? Long.MAX_VALUE : start + share;
    }
}
