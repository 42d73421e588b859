package dev.hearsay.node;

import java.util.concurrent.TimeUnit;

/**
 * The deadlines of a leave without a {@link LeaveBudget}. They end within 25 s, for a supervisor that kills after 30 s,
 * as Kubernetes does. Times are nanoseconds of the leave's clock. On the loop.
 */
final class DefaultDeadlines {
    private long start;

    /** Counts the time that the process has spent shutting down before the leave, up to the share of the first step. */
    void startEarlier(long nanos) {
        start = -Math.min(nanos, offset(Departure.Step.FINISH_WORK));
    }

    /** Returns when the step must have ended. */
    long of(Departure.Step step) {
        return start + offset(step);
    }

    /** Postpones the later steps if this one was allowed to end late, so that they keep their shares. */
    void onEnded(Departure.Step step, long now) {
        start += Math.max(0, now - of(step));
    }

    private static long offset(Departure.Step step) {
        long millis = switch (step) {
            // The default timeout of a request.
            case WITHDRAW, FINISH_WORK -> 10_000;
            // The partitions' default leaveTimeout.
            case HAND_OVER -> 20_000;
            case FINISH_LISTENERS -> 21_000;
            case LAST_WRITES, FINISH_JOIN -> 21_500;
            case HAND_OFF -> 23_500;
            case GOODBYE -> 24_500;
        };
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
